import type { Replica } from '../../../cluster/index.ts';
import type { DrbdResourceState } from '../../../core/node-agent/drbd-state.ts';
import { blocked, done, type Step, todo } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import { queryDrbdState } from './query-drbd-state.ts';
import type { RepairDeps } from './repair-deps.ts';

const readReplica = async ({ resource, node }: Replica, { read }: RepairDeps, signal: AbortSignal) =>
  (await read(signal)).replicas.find((one) => one.resource === resource && one.node === node);

/** Demotes a replica that is Primary without being attached. */
export const demoteStep = (replica: Replica, deps: RepairDeps): Step => ({
  id: `demote/${replica.resource}/${replica.node}`,
  title: `Demote ${replica.resource} on ${replica.node}, where it is Primary but not attached`,
  machine: replica.node,
  after: [],
  timeout: minutes(5),
  check: async (_past, signal) =>
    (await readReplica(replica, deps, signal))?.isStuckPrimary ? todo('the replica is Primary') : done,
  apply: async (_found, signal) => (await deps.satellite(replica.node, signal)).demote(replica.resource),
});

/** Whether LINSTOR still shows the first sync of a replica that DRBD itself reports as complete. */
export const isStaleInLinstor = ({ volumes }: Replica, drbd: DrbdResourceState | undefined): boolean =>
  drbd?.isUpToDate === true &&
  drbd.peers.every(
    ({ connection, isSource, outOfSyncKiB }) => connection === 'Connected' && !isSource && outOfSyncKiB === 0,
  ) &&
  volumes.some(({ diskState = '' }) => /^(Inconsistent|SyncTarget)/.test(diskState));

/** Restarts a satellite, once, so that it reports the true state of a replica. */
export function restartSatelliteStep(replica: Replica, deps: RepairDeps): Step {
  const { resource, node } = replica;
  let wasTried = false;
  return {
    id: `restart-satellite/${resource}/${node}`,
    title: `Restart the LINSTOR satellite on ${node}, which reports an outdated state of ${resource}`,
    machine: node,
    after: [],
    timeout: minutes(10),
    turn: { of: 'restart-satellite', limit: 1 },
    async check(_past, signal) {
      const drbd = (await queryDrbdState(deps, [node], signal))(resource).get(node);
      const now = await readReplica(replica, deps, signal);
      if (now === undefined || !isStaleInLinstor(now, drbd)) return done;
      return wasTried ? blocked('the satellite is restarting') : todo('DRBD is UpToDate, but LINSTOR disagrees');
    },
    async apply(_found, signal) {
      await (await deps.satellite(node, signal)).restart();
      wasTried = true;
    },
  };
}
