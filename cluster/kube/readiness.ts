import { dig, digList, digText, type KubeObject, nameOf } from './kube-object.ts';

/**
 * The readiness that an object reports. `stalled` means that its controller has stopped retrying until the object
 * changes.
 */
export type Readiness =
  | { readonly kind: 'ready' }
  | { readonly kind: 'waiting'; readonly reason: string }
  | { readonly kind: 'stalled'; readonly reason: string };

const ready: Readiness = { kind: 'ready' };
const waiting = (object: KubeObject, why: string): Readiness => ({
  kind: 'waiting',
  reason: `${nameOf(object)}: ${why}`,
});

/** Whether a CRD is served and its names do not conflict. */
export function isEstablished(crd: KubeObject): boolean {
  return isTrue(crd, 'Established') && isTrue(crd, 'NamesAccepted');
}

/**
 * Evaluates a Flux source, Kustomization or HelmRelease. Ready=True counts only for the current generation;
 * Stalled=True means that the controller will not retry. Controllers set `status.observedGeneration` only after success
 * or a stall, so a failing generation appears only in the conditions. A suspended object is never ready: its controller
 * marks each generation as observed without acting on it (source-controller and kustomize-controller 1.9, `Reconcile`).
 */
export function readiness(object: KubeObject): Readiness {
  if (dig(object, 'spec', 'suspend') === true) {
    return waiting(object, 'suspended; it is not reconciled until it is resumed');
  }
  const of = (type: string) => {
    const found = condition(object, type);
    return isOfThisGeneration(object, found) ? found : undefined;
  };
  const has = (type: string) => digText(of(type), 'status') === 'True';
  if (has('Stalled')) return { kind: 'stalled', reason: `${nameOf(object)}: ${describeCondition(of('Stalled'))}` };
  // With both Ready and Reconciling set, Ready refers to an older state.
  if (isCurrent(object) && has('Ready') && !has('Reconciling')) return ready;
  // During a retry Ready is Unknown, and the last failure is the useful message.
  const isFailed = digText(of('Ready'), 'status') === 'False';
  const relevantType = isFailed ? 'Ready' : (['FetchFailed', 'Reconciling'].find(has) ?? 'Ready');
  const relevant = relevantType === 'Ready' && has('Ready') ? undefined : of(relevantType);
  return waiting(object, relevant === undefined ? 'not observed by its controller yet' : describeCondition(relevant));
}

/** A Deployment is ready when every replica is updated and available (kstatus rules). */
export function deploymentReadiness(deployment: KubeObject): Readiness {
  if (!isCurrent(deployment)) return waiting(deployment, 'not observed by its controller yet');
  const failed = condition(deployment, 'ReplicaFailure');
  if (digText(failed, 'status') === 'True') return waiting(deployment, describeCondition(failed));
  const desired = numberAt(deployment, 'spec', 'replicas') ?? 1;
  const of = (name: string) => numberAt(deployment, 'status', name) ?? 0;
  const progress = `${of('availableReplicas')} of ${desired} replicas available, ${of('updatedReplicas')} up to date`;
  const isComplete =
    of('updatedReplicas') === desired && of('availableReplicas') === desired && of('replicas') === desired;
  if (isComplete && isTrue(deployment, 'Available')) return ready;
  const progressing = condition(deployment, 'Progressing');
  if (digText(progressing, 'status') === 'False')
    return waiting(deployment, `${progress}; ${describeCondition(progressing)}`);
  return waiting(deployment, progress);
}

/** A DaemonSet is ready when each of its nodes has an updated, available pod (kstatus rules). */
export function daemonSetReadiness(daemonSet: KubeObject): Readiness {
  const of = (name: string) => numberAt(daemonSet, 'status', name) ?? 0;
  // A DaemonSet has no conditions, and its counts are meaningless until the generation is observed.
  const seen = numberAt(daemonSet, 'status', 'observedGeneration');
  if (seen === undefined || seen < (daemonSet.metadata.generation ?? 0)) {
    return waiting(daemonSet, 'not observed by its controller yet');
  }
  const desired = of('desiredNumberScheduled');
  if (of('updatedNumberScheduled') >= desired && of('numberAvailable') >= desired) return ready;
  return waiting(
    daemonSet,
    `${of('numberAvailable')} of ${desired} pods available, ${of('updatedNumberScheduled')} up to date`,
  );
}

/** Evaluates the Ready condition of a Node. Without a CNI, the kubelet's message explains why it is NotReady. */
export function nodeReadiness(node: KubeObject): Readiness {
  if (isTrue(node, 'Ready')) return ready;
  return waiting(node, describeCondition(condition(node, 'Ready')));
}

/** The InternalIP addresses of a Node. */
export const internalAddresses = (node: KubeObject): readonly string[] =>
  digList(node, 'status', 'addresses').flatMap((one) =>
    dig(one, 'type') === 'InternalIP' ? [digText(one, 'address') ?? ''] : [],
  );

/** Whether the Node is marked unschedulable. */
export const isCordoned = (node: KubeObject): boolean => dig(node, 'spec', 'unschedulable') === true;

/** Whether the Node is Ready and not cordoned. Free capacity is not considered. */
export const isSchedulable = (node: KubeObject): boolean => !isCordoned(node) && nodeReadiness(node).kind === 'ready';

function condition(object: KubeObject, type: string): unknown {
  return digList(object, 'status', 'conditions').find((one) => dig(one, 'type') === type);
}

const isTrue = (object: KubeObject, type: string) => digText(condition(object, type), 'status') === 'True';

/** Whether a condition is for the current generation, by its own observedGeneration or else that of the status. */
function isOfThisGeneration(object: KubeObject, one: unknown): boolean {
  const of = numberAt(one, 'observedGeneration');
  return of === undefined ? isCurrent(object) : of === object.metadata.generation;
}

/**
 * Whether the status is current. An object with conditions but no generation or observedGeneration counts as current.
 */
function isCurrent(object: KubeObject): boolean {
  const seen = numberAt(object, 'status', 'observedGeneration');
  if (dig(object, 'status', 'conditions') === undefined) return false;
  return seen === undefined || object.metadata.generation === undefined || seen >= object.metadata.generation;
}

function numberAt(object: unknown, ...path: string[]): number | undefined {
  const found = dig(object, ...path);
  return typeof found === 'number' ? found : undefined;
}

function describeCondition(one: unknown): string {
  const reason = digText(one, 'reason');
  const message = digText(one, 'message')?.trim();
  const words = [reason, message].filter((word) => word !== undefined && word !== '');
  return words.length === 0 ? 'no status reported yet' : words.join(': ');
}
