import type { Replica, StorageReading } from '../../../cluster/index.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import { nodeTroubles, resourceTroubles } from './resource-troubles.ts';

/** One look at the storage, and when it was. */
export interface Look {
  readonly at: Millis;
  readonly reading: StorageReading;
}

export type GoingDown =
  /** All was well so far, for too short a time. */
  | { readonly kind: 'look-on' }
  | { readonly kind: 'held'; readonly reason: string }
  /** Current copies of all else are elsewhere. `offline` are resources that nobody can use meanwhile, with the reason. */
  | { readonly kind: 'free'; readonly offline: readonly string[] };

/** A peer was still called connected 12 s after its cable was cut, since DRBD asks every 10 s. */
export const cutShowsWithin: Millis = seconds(25);

/** Whether a node may go down, from several looks in their order. One look that shows trouble is enough to hold it. */
export function judgeGoingDown(looks: readonly Look[], node: string): GoingDown {
  for (const { reading } of looks) {
    const reason = reasonToStay(reading, node);
    if (reason !== undefined) return { kind: 'held', reason };
  }
  const [first, last] = [looks[0], looks.at(-1)];
  if (first === undefined || last === undefined || last.at - first.at < cutShowsWithin) return { kind: 'look-on' };
  return { kind: 'free', offline: offlineWithout(last.reading, node) };
}

function reasonToStay(reading: StorageReading, node: string): string | undefined {
  const [trouble] = nodeTroubles(node, reading.nodes);
  if (trouble !== undefined) return trouble;
  for (const [resource, replicas] of resourcesOn(reading, node)) {
    const [why] = resourceTroubles(replicas, reading.nodes);
    if (why !== undefined) return `volume ${resource}: ${why}`;
  }
  return undefined;
}

const offlineWithout = (reading: StorageReading, node: string): readonly string[] =>
  resourcesOn(reading, node).flatMap(([resource, replicas]) => {
    const copies = replicas.filter(({ isDiskless }) => !isDiskless);
    const left = copies.filter((replica) => replica.node !== node);
    if (left.length === 0) return [`${resource} has its only copy there`];
    return hasQuorum(replicas, node) ? [] : [`${resource} has no majority without it, and no tie-breaker`];
  });

/** As DRBD 9 counts: more than half of the copies; with exactly half, most of those without data decide. */
function hasQuorum(replicas: readonly Replica[], gone: string): boolean {
  const count = (isDiskless: boolean) => {
    const all = replicas.filter((replica) => replica.isDiskless === isDiskless);
    const left = all.filter(({ node }) => node !== gone).length;
    return Math.sign(left - (all.length - left));
  };
  const copies = count(false);
  return copies > 0 || (copies === 0 && count(true) > 0);
}

/** Each resource that has a part on a node, with all of its parts. */
export const resourcesOn = (
  { replicas }: StorageReading,
  node: string,
): readonly (readonly [string, readonly Replica[]])[] =>
  [...Map.groupBy(replicas, ({ resource }) => resource)].filter(([, all]) => all.some((one) => one.node === node));
