import type { Replica, StorageReading } from '../../../cluster/index.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import { drbdResourceProblems, linstorNodeProblems } from './resource-problems.ts';

/** One storage reading and the time at which it was taken. */
export interface StorageSample {
  readonly at: Millis;
  readonly reading: StorageReading;
}

export type NodeDowntimeVerdict =
  /** All samples are healthy, but they do not cover `disconnectDetectionTime` yet. */
  | { readonly kind: 'poll-again' }
  | { readonly kind: 'held'; readonly reason: string }
  /**
   * The node may go down. `offline` lists the resources that are unavailable while it is down, each with the reason;
   * all others have UpToDate replicas elsewhere.
   */
  | { readonly kind: 'free'; readonly offline: readonly string[] };

/**
 * How long a lost connection can go unnoticed. DRBD pings every 10 s, and a peer was still reported as Connected 12 s
 * after its cable was cut.
 */
export const disconnectDetectionTime: Millis = seconds(25);

/** Decides whether a node may go down, from samples in time order. One sample with a problem blocks it. */
export function evaluateNodeDowntime(samples: readonly StorageSample[], node: string): NodeDowntimeVerdict {
  for (const { reading } of samples) {
    const reason = downtimeBlocker(reading, node);
    if (reason !== undefined) return { kind: 'held', reason };
  }
  const [first, last] = [samples[0], samples.at(-1)];
  if (first === undefined || last === undefined || last.at - first.at < disconnectDetectionTime)
    return { kind: 'poll-again' };
  return { kind: 'free', offline: volumesOfflineWithout(last.reading, node) };
}

function downtimeBlocker(reading: StorageReading, node: string): string | undefined {
  const [problem] = linstorNodeProblems(node, reading.nodes);
  if (problem !== undefined) return problem;
  for (const [resource, replicas] of resourcesOn(reading, node)) {
    const [why] = drbdResourceProblems(replicas, reading.nodes);
    if (why !== undefined) return `volume ${resource}: ${why}`;
  }
  return undefined;
}

const volumesOfflineWithout = (reading: StorageReading, node: string): readonly string[] =>
  resourcesOn(reading, node).flatMap(([resource, replicas]) => {
    const diskful = replicas.filter(({ isDiskless }) => !isDiskless);
    const left = diskful.filter((replica) => replica.node !== node);
    if (left.length === 0) return [`${resource} has its only replica on this node`];
    return hasQuorum(replicas, node) ? [] : [`${resource} loses quorum without this node and has no tie-breaker`];
  });

/** Applies the DRBD 9 quorum rule: more than half of the diskful replicas, or exactly half plus most diskless ones. */
function hasQuorum(replicas: readonly Replica[], gone: string): boolean {
  const count = (isDiskless: boolean) => {
    const all = replicas.filter((replica) => replica.isDiskless === isDiskless);
    const left = all.filter(({ node }) => node !== gone).length;
    return Math.sign(left - (all.length - left));
  };
  const diskful = count(false);
  return diskful > 0 || (diskful === 0 && count(true) > 0);
}

/** Lists each resource that has a replica on the node, with all of its replicas. */
export const resourcesOn = (
  { replicas }: StorageReading,
  node: string,
): readonly (readonly [string, readonly Replica[]])[] =>
  [...Map.groupBy(replicas, ({ resource }) => resource)].filter(([, all]) => all.some((one) => one.node === node));
