import type { z } from 'zod';
import { resourceKinds as kinds, type TypedKind } from '../client/resources/resource-kinds.ts';
import { listPresent } from '../client/resources/typed-resources.ts';
import type { TalosClient, TalosService } from '../client/talos-client.ts';
import type { CallOptions } from '../wire/call-deadline.ts';
import { describePull } from './describe-pull.ts';

export interface StaticPod {
  /** `kube-system/kube-apiserver`. */
  readonly name: string;
  /** Why it is not ready, for display. Absent if it is ready. */
  readonly problem?: string;
}

/** The health of a configured machine's services and static pods. */
export interface TalosNodeHealth {
  readonly services: readonly TalosService[];
  /** Describes the kubelet's image pull while it is in progress. */
  readonly kubeletPull?: string;
  /** Every static pod that should run, whether or not the kubelet knows it yet. */
  readonly staticPods: readonly StaticPod[];
  /** Problems that Talos diagnosed, such as overlapping subnets. */
  readonly diagnostics: readonly string[];
}

/** Reads the health data; unsupported parts are empty. Needs credentials. Throws the faults in talos-faults.ts. */
export async function readTalosNodeHealth(
  client: Pick<TalosClient, 'services' | 'cosiList' | 'dmesg'>,
  options: CallOptions = {},
): Promise<TalosNodeHealth> {
  const list = async <Spec extends z.ZodType>(kind: TypedKind<Spec>) =>
    (await listPresent(client, kind, options)) ?? [];
  const [services, pods, statuses, diagnostics] = await Promise.all([
    client.services(options),
    list(kinds.staticPods),
    list(kinds.staticPodStatuses),
    list(kinds.diagnostics),
  ]);
  const names = pods.map(({ id, spec: { metadata } }) => `${metadata.namespace ?? 'default'}/${metadata.name ?? id}`);
  const isPreparing = services.some(({ id, state }) => id === 'kubelet' && state === 'Preparing');
  const kubeletPull = isPreparing ? await describePull(client, 'kubelet', options) : undefined;
  const statusOf = new Map(statuses.map(({ id, spec }) => [podOf(id, names), spec]));
  return {
    services,
    ...(kubeletPull === undefined ? {} : { kubeletPull }),
    staticPods: names.map((name) => {
      const status = statusOf.get(name);
      const problem = status === undefined ? 'has not been started by the kubelet' : problemOf(status);
      return { name, ...(problem === undefined ? {} : { problem }) };
    }),
    diagnostics: diagnostics.map(({ id, spec: { message = '', details } }) => {
      const more = details.length === 0 ? '' : ` (${details.join('; ')})`;
      return `${message}${more}, see talos.dev/diagnostic/${id}`;
    }),
  };
}

/**
 * Finds the pod for a status ID of the form `POD-NODE`. Takes the longest match, because both names may contain dashes:
 * `etcd` and `etcd-backup`.
 */
const podOf = (statusId: string, pods: readonly string[]): string | undefined =>
  pods.filter((pod) => statusId.startsWith(`${pod}-`)).reduce<string | undefined>(longest, undefined);

const longest = (one: string | undefined, other: string): string =>
  one !== undefined && one.length > other.length ? one : other;

/** Describes why a pod is not ready. A pod that has succeeded need not be ready. */
function problemOf({
  phase,
  conditions,
  containerStatuses,
}: z.output<typeof kinds.staticPodStatuses.spec>): string | undefined {
  if (phase === 'Succeeded') return undefined;
  if (phase === undefined) return 'has no phase in its kubelet status';
  // For example, an image that cannot be pulled.
  const waiting = containerStatuses.find(({ state }) => state?.waiting !== undefined)?.state?.waiting;
  const why = [waiting?.reason, waiting?.message].filter((part) => part !== undefined).join(': ');
  if (phase !== 'Running' || why !== '') return `is ${phase}${why === '' ? '' : `: ${why}`}`;
  const ready = conditions.find(({ type }) => type === 'Ready');
  if (ready?.status === 'True') return undefined;
  return `is not ready${ready?.message === undefined || ready.message === '' ? '' : `: ${ready.message}`}`;
}
