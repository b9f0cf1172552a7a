import { findLinstor, readStorage } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import { blocked, done, type Step, todo } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { disconnectDetectionTime } from '../../disruption/volumes/evaluate-node-downtime.ts';
import { nodeLostBlockers } from './replica-blockers.ts';
import { snapshotsAtRisk } from './unmovable-data.ts';

const replicasStillNeeded = defineFault<{ name: string; reasons: readonly string[] }>('agent/copies-needed', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, reasons }) => `The disks of ${name} may hold the only copy of some data: ${reasons.join('; ')}`,
  state: ({ name }) =>
    `${name} was removed from the cluster. It is still registered in LINSTOR, and its data disks were not touched.`,
  remedy: ({ name }) =>
    `Keep those disks. Fix the problems shown by rackwright storage status and run the same command again; or move the disks to a replacement: rackwright node replace ${name} --keep-storage; or discard the data: linstor node lost ${name}`,
});

/**
 * Step that declares a node lost in LINSTOR, once all its volumes have been healthy without it for 25 s. Fault
 * `agent/copies-needed`.
 */
export function declareNodeLost(name: string, kube: UseKube, clock: Pick<Clock, 'monotonic'>): Step {
  let healthySince: Millis | undefined;
  return {
    id: `forget-storage/${name}`,
    title: `Remove ${name} from LINSTOR`,
    machine: name,
    after: [],
    timeout: minutes(10),
    gates: [snapshotsElsewhereGate(name, kube)],
    async check(_past, signal) {
      const since = healthySince;
      healthySince = undefined;
      const reading = await kube((client) => readStorage(client, signal));
      if (reading === undefined || reading.nodes.length === 0) return blocked('LINSTOR lists no nodes');
      const node = reading.nodes.find((one) => one.name === name);
      if (node === undefined) return done;
      if (node.connection !== 'OFFLINE') return blocked(`LINSTOR reports it as ${node.connection}`);
      const reasons = nodeLostBlockers(reading, name);
      if (reasons.length > 0) throw replicasStillNeeded({ name, reasons });
      healthySince = since ?? clock.monotonic();
      return clock.monotonic() - healthySince < disconnectDetectionTime
        ? blocked('checking that all volumes stay healthy without it')
        : todo('is still registered in LINSTOR');
    },
    apply: (_found, signal) => kube(async (client) => (await findLinstor(client, signal))?.declareLost(name)),
  };
}

const snapshotsElsewhereGate = (name: string, kube: UseKube): Gate => ({
  id: 'snapshots-elsewhere',
  title: 'Every snapshot on the machine also exists elsewhere',
  isFinal: true,
  async check(_found, signal) {
    const reasons = await kube((client) => snapshotsAtRisk(client, name, signal));
    return reasons.length > 0 ? stop(replicasStillNeeded({ name, reasons })) : pass;
  },
});
