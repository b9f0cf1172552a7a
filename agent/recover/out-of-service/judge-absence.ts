import type { StorageReading, WishedCopies } from '../../../cluster/index.ts';
import { reasonsNotToLose } from '../../node/remove/judge-copies.ts';
import { type CopyOrder, planCopies } from '../../storage/repair/plan-copies.ts';

/** What the absence of a machine means for a volume that has too few current copies without it. */
export interface Shortage {
  readonly resource: string;
  /** None while the copies of an earlier run are being filled. */
  readonly orders: readonly CopyOrder[];
  /** Why it does not get all that it lacks. */
  readonly reasons: readonly string[];
}

/** The same reading as if the node had no part in any volume. */
export const withoutNode = (reading: StorageReading, name: string): StorageReading => ({
  ...reading,
  replicas: reading.replicas.filter(({ node }) => node !== name),
});

/** The volumes that lack a copy while this node is away. Nothing is copied from what may be out of date. Pure. */
export function judgeAbsence(
  reading: StorageReading,
  wished: ReadonlyMap<string, WishedCopies>,
  name: string,
): readonly Shortage[] {
  const lacking = [...Map.groupBy(reading.replicas, ({ resource }) => resource)].flatMap(([resource, replicas]) => {
    const copies = replicas.filter(({ isDiskless }) => !isDiskless);
    const others = copies.filter(({ node }) => node !== name);
    const current = others.filter(({ volumes }) => volumes.every(({ diskState }) => diskState === 'UpToDate'));
    const count = wished.get(resource)?.count ?? 0;
    if (others.length === copies.length || current.length >= count) return [];
    const reasons = others.length >= count ? [] : reasonsNotToLose({ ...reading, replicas }, name);
    return [{ resource, replicas, reasons }];
  });
  const replicas = lacking.flatMap((one) => (one.reasons.length === 0 ? one.replicas : []));
  const { orders, short } = planCopies(withoutNode({ ...reading, replicas }, name), wished);
  return lacking.map(({ resource, reasons }) => ({
    resource,
    orders: orders.filter((one) => one.resource === resource),
    reasons: [...reasons, ...short.filter((one) => one.resource === resource).map(({ reason }) => reason)],
  }));
}
