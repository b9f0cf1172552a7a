import { linstorOrders, type Replica, type StorageReading } from '../../../cluster/index.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import { defineStep, done, type Plan, todo } from '../../../core/plan/step.ts';
import { minutes, seconds } from '../../../core/values/millis.ts';
import { cutShowsWithin } from '../../disruption/volumes/judge-going-down.ts';
import { nodeTroubles, resourceTroubles } from '../../disruption/volumes/resource-troubles.ts';
import type { RepairDeps } from './repair-deps.ts';
import { repairRefused } from './repair-faults.ts';

export interface PoolPlace {
  readonly node: string;
  readonly pool: string;
}

const copiesIn = ({ replicas }: StorageReading, { node, pool }: PoolPlace): readonly Replica[] =>
  replicas.filter((one) => one.node === node && one.volumes.some((volume) => volume.pool === pool));

/** Why a copy in this pool may still be needed: each volume has to be whole without its data, and connected to it. Pure. */
export const reasonsToKeep = (reading: StorageReading, place: PoolPlace): readonly string[] => [
  ...nodeTroubles(place.node, reading.nodes),
  ...copiesIn(reading, place).flatMap((copy) => {
    const others = reading.replicas.filter((one) => one.resource === copy.resource && one !== copy);
    if (!others.some(({ isDiskless, hasDrbd }) => hasDrbd && !isDiskless))
      return [`${copy.resource} has its only copy there`];
    // The marks of a removal that was broken off are not in the way of another try.
    const [trouble] = resourceTroubles([...others, { ...copy, isDiskless: true, flags: [] }], reading.nodes);
    return trouble === undefined ? [] : [`${copy.resource}: ${trouble}`];
  }),
];

/** The copies in a pool are deleted, and LINSTOR forgets it. Its disks are not wiped. Fault `agent/repair-refused`. */
export function giveUpPool(place: PoolPlace, shown: StorageReading, deps: RepairDeps): Plan {
  const { node, pool } = place;
  const what = `the pool ${pool} of ${node}`;
  const isThere = ({ pools }: StorageReading) => pools.some((one) => one.node === node && one.name === pool);
  const reasons = isThere(shown) ? reasonsToKeep(shown, place) : ['LINSTOR has no such pool'];
  if (reasons.length > 0) throw repairRefused({ what, reasons });
  const drops = copiesIn(shown, place).map(({ resource }) =>
    defineStep({
      id: `drop-copy/${node}/${resource}`,
      title: `The copy of ${resource} on ${node} is deleted`,
      ...{ machine: node, after: [], timeout: minutes(20), turn: { of: 'drop-copy', limit: 5 } },
      check: async (_past, signal) =>
        copiesIn(await deps.read(signal), place).some((one) => one.resource === resource)
          ? todo(`it lies in ${what}`)
          : done,
      gates: [wholeElsewhere(resource, place, deps)],
      apply: (_found, signal) => deps.tell(linstorOrders.dropCopy(resource, node), signal),
    }),
  );
  const forget = defineStep({
    id: `forget-pool/${node}/${pool}`,
    title: `LINSTOR forgets ${what}`,
    ...{ machine: node, after: drops.map(({ id }) => id), timeout: minutes(20) },
    check: async (_past, signal) => (isThere(await deps.read(signal)) ? todo('it is there') : done),
    apply: (_found, signal) => deps.tell(linstorOrders.forgetPool(node, pool), signal),
  });
  return [...drops, forget];
}

const wholeElsewhere = (resource: string, place: PoolPlace, { read, clock }: RepairDeps): Gate => ({
  id: 'whole-elsewhere',
  title: 'For 25 seconds the other copies of the volume are current and connected',
  isFinal: true,
  async check(_found, signal) {
    const since = clock.monotonic();
    for (;;) {
      const isLast = clock.monotonic() - since >= cutShowsWithin;
      const all = await read(signal);
      const reading = { ...all, replicas: all.replicas.filter((one) => one.resource === resource) };
      const reasons =
        copiesIn(reading, place).length === 0 ? ['LINSTOR no longer shows that copy'] : reasonsToKeep(reading, place);
      if (reasons.length > 0) return stop(repairRefused({ what: resource, reasons }));
      if (isLast) return pass;
      await clock.sleep(seconds(5), signal);
    }
  },
});
