import { isDeepStrictEqual } from 'node:util';
import { dig, digList, digText, type KubeObject } from '../../../cluster/kube/kube-object.ts';
import type { Clock } from '../../../core/ports.ts';
import { type Millis, millis, seconds } from '../../../core/values/millis.ts';
import type { KubeStore } from '../objects/kube-store.ts';
import { isReady, podProblem } from './flux-pod-problem.ts';
import { applyKustomization, fetchSource, type Outcome } from './flux-reconcile.ts';
import { installRelease, runInstalledReleases } from './helm-releases.ts';
import { pullChart } from './pull-chart.ts';

export interface FluxOptions {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Duration of each simulated operation: starting a pod, fetching a source, applying a Kustomization. */
  readonly moment?: Millis;
  /** Simulates a CNI installed by Flux: nodes become Ready this long after the first Kustomization does. */
  readonly networkAfter?: Millis;
}

const sources = ['GitRepository', 'OCIRepository', 'HelmRepository'] as const;
const sourceVersion = 'source.toolkit.fluxcd.io/v1';
const kustomizeVersion = 'kustomize.toolkit.fluxcd.io/v1';

/**
 * Simulates Flux until the signal aborts. Deployments become available unless `podProblem` reports a reason, and the
 * source, kustomize and helm controllers reconcile their objects while their Deployment is available.
 */
export async function runFlux(store: KubeStore, options: FluxOptions): Promise<void> {
  const { clock, signal } = options;
  const moment = options.moment ?? seconds(1);
  const since = new Map<string, Millis>();
  /** Whether a condition has held continuously for `span`. */
  const hasLasted = (what: string, isSo: boolean, span: Millis = moment) => {
    if (!isSo) since.delete(what);
    else if (!since.has(what)) since.set(what, clock.monotonic());
    return isSo && clock.monotonic() - (since.get(what) ?? 0) >= span;
  };

  while (!signal.aborted) {
    const now = clock.now().toISOString();
    for (const deployment of store.all('apps/v1', 'Deployment')) {
      const problem = podProblem(deployment, store);
      const id = `${deployment.metadata.uid ?? ''}#${deployment.metadata.generation ?? 0}`;
      const isUp = hasLasted(id, problem === undefined);
      write(store, deployment, deploymentStatus(deployment, isUp, problem), 'kube-controller-manager', now);
    }
    for (const daemonSet of store.all('apps/v1', 'DaemonSet')) {
      const id = `${daemonSet.metadata.uid ?? ''}#${daemonSet.metadata.generation ?? 0}`;
      const [desired, isUp] = [store.all('v1', 'Node').length, hasLasted(id, true)];
      const counts = { updatedNumberScheduled: isUp ? desired : 0, numberAvailable: desired };
      const status = { observedGeneration: daemonSet.metadata.generation, desiredNumberScheduled: desired, ...counts };
      write(store, daemonSet, { ...status, conditions: [] }, 'kube-controller-manager', now);
    }
    const running = containersUp(store);
    if (running.has('source-controller')) {
      for (const source of sources.flatMap((kind) => store.all(sourceVersion, kind))) {
        reconcile(source, () => fetchSource(source, store, now), 'source-controller');
      }
      for (const chart of store.all(sourceVersion, 'HelmChart')) {
        reconcile(chart, () => pullChart(chart, store), 'source-controller');
      }
    }
    if (running.has('kustomize-controller')) {
      for (const one of store.all(kustomizeVersion, 'Kustomization')) {
        reconcile(one, () => applyKustomization(one, store), 'kustomize-controller');
      }
    }
    if (running.has('helm-controller')) {
      for (const one of store.all('helm.toolkit.fluxcd.io/v2', 'HelmRelease')) {
        reconcile(one, () => installRelease(one, store), 'helm-controller');
      }
      runInstalledReleases(store);
    }
    const isApplied = store.all(kustomizeVersion, 'Kustomization').some((one) => conditionIs(one, 'Ready', 'True'));
    if (options.networkAfter !== undefined && hasLasted('network', isApplied, options.networkAfter))
      markNodesReady(now);
    await clock.sleep(millis(moment / 4), signal);
  }

  function reconcile(object: KubeObject, attempt: () => Outcome, manager: string): void {
    const now = clock.now().toISOString();
    const { generation } = object.metadata;
    const before = digList(object, 'status', 'conditions') as readonly object[];
    // As in Flux, observedGeneration advances only after a successful reconciliation.
    const seen = dig(object, 'status', 'observedGeneration') ?? -1;
    if (dig(object, 'spec', 'suspend') === true) {
      // A suspended object that was ready still advances observedGeneration on every change, without being reconciled.
      const isCalledSeen = object.kind === 'Kustomization' ? conditionIs(object, 'Ready', 'True') : before.length > 0;
      write(store, object, { observedGeneration: isCalledSeen ? generation : seen, conditions: before }, manager, now);
      return;
    }
    const outcome = attempt();
    const messages = outcome.conditions.map(({ message }) => message).join();
    const isDone = hasLasted(`${object.metadata.uid ?? ''}#${generation ?? 0}${messages}`, outcome.ready);
    const isProgressing = outcome.ready && !isDone;
    const conditions = (isProgressing ? outcome.inProgress : outcome.conditions).map((one) => ({
      ...one,
      observedGeneration: generation,
    }));
    // An earlier artifact and its condition are retained.
    const retained = before.filter((one) => dig(one, 'type') === 'ArtifactInStorage' && !isDone);
    write(
      store,
      object,
      {
        ...(isProgressing ? {} : outcome.status),
        observedGeneration: isDone || (!outcome.ready && outcome.seen) ? generation : seen,
        conditions: [...conditions, ...retained],
      },
      manager,
      now,
    );
  }

  function markNodesReady(now: string): void {
    for (const node of store.all('v1', 'Node').filter((one) => !isReady(one))) {
      const others = digList(node, 'status', 'conditions').filter((one) => dig(one, 'type') !== 'Ready');
      const ready = {
        type: 'Ready',
        status: 'True',
        reason: 'KubeletReady',
        message: 'kubelet is posting ready status',
      };
      store.put(
        {
          ...node,
          status: { ...(node['status'] as object), conditions: [...others, { ...ready, lastTransitionTime: now }] },
        },
        'kubelet',
      );
    }
  }
}

/** Writes the status if it changed. Conditions keep their lastTransitionTime until their status changes. */
function write(
  store: KubeStore,
  object: KubeObject,
  status: { readonly conditions: readonly object[]; readonly [field: string]: unknown },
  manager: string,
  now: string,
): void {
  const before = digList(object, 'status', 'conditions');
  const conditions = status.conditions.map((condition) => {
    const old = before.find((one) => dig(one, 'type') === dig(condition, 'type'));
    const isSame = old !== undefined && dig(old, 'status') === dig(condition, 'status');
    return { ...condition, lastTransitionTime: isSame ? dig(old, 'lastTransitionTime') : now };
  });
  const merged = { ...(object['status'] as object | undefined), ...status, conditions };
  if (isDeepStrictEqual(merged, object['status'])) return;
  const kind = store.kind(object.apiVersion, object.kind);
  store.replace(kind, { ...object, status: merged }, { manager, subresource: 'status' });
}

function deploymentStatus(deployment: KubeObject, isUp: boolean, problem: string | undefined) {
  const desired = dig(deployment, 'spec', 'replicas') ?? 1;
  const isRefused = problem?.startsWith('pods are forbidden') === true;
  const message = problem ?? 'ReplicaSet is progressing';
  const unavailable = 'Deployment does not have minimum availability.';
  return {
    observedGeneration: deployment.metadata.generation,
    replicas: isRefused ? 0 : desired,
    updatedReplicas: isRefused ? 0 : desired,
    availableReplicas: isUp ? desired : 0,
    readyReplicas: isUp ? desired : 0,
    conditions: [
      isUp
        ? {
            type: 'Available',
            status: 'True',
            reason: 'MinimumReplicasAvailable',
            message: 'Deployment has minimum availability.',
          }
        : { type: 'Available', status: 'False', reason: 'MinimumReplicasUnavailable', message: unavailable },
      { type: 'Progressing', status: 'True', reason: isUp ? 'NewReplicaSetAvailable' : 'ReplicaSetUpdated', message },
      ...(isRefused ? [{ type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate', message: problem }] : []),
    ],
  };
}

/** The controllers whose Deployment is available, named by their images. */
function containersUp(store: KubeStore): ReadonlySet<string> {
  return new Set(
    store
      .all('apps/v1', 'Deployment', { namespace: 'flux-system' })
      .filter((deployment) => conditionIs(deployment, 'Available', 'True'))
      .flatMap((deployment) => digList(deployment, 'spec', 'template', 'spec', 'containers'))
      .map((container) => /([^/:]+)(:[^/]*)?$/.exec(digText(container, 'image') ?? '')?.[1] ?? ''),
  );
}

const conditionIs = (object: KubeObject, type: string, status: string) =>
  digList(object, 'status', 'conditions').some((one) => dig(one, 'type') === type && dig(one, 'status') === status);
