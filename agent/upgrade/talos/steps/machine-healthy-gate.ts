import { nodeReadiness } from '../../../../cluster/index.ts';
import { type Gate, pass, wait } from '../../../../core/plan/gate.ts';
import type { MachineSpec, RackSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { unmetTalosConditions } from '../../../../installer/steps/machine-problems.ts';
import type { ClusterAccess } from '../../../../rack/access/cluster-access.ts';
import type { FindMachine } from '../../../../rack/machines/matching/find-machine.ts';
import { readServiceProblems } from '../../../disruption/wait-healthy.ts';

interface Deps {
  readonly spec: RackSpec;
  readonly find: FindMachine;
  readonly cluster: Pick<ClusterAccess, 'talos' | 'kube'>;
}

/**
 * Requires of the machine before its upgrade what `waitHealthy` requires afterwards. A machine with a clock or service
 * problem would still have it then, and would stay cordoned.
 */
export const machineHealthyGate = (entry: MachineSpec, { spec, find, cluster }: Deps): Gate => ({
  id: 'machine-well',
  title: 'The machine is healthy before it is drained',
  hint: 'Run rackwright describe machine to see what it is waiting for, and rackwright logs to see why.',
  async check(_found, signal) {
    const observation = await find(entry, signal);
    // Without a gateway, the upgrade itself may add the probe that lets Talos report the network as ready.
    const unmet = unmetTalosConditions(observation, spec).filter(
      (condition) => spec.network.gateway !== undefined || !condition.startsWith('network:'),
    );
    if (unmet.length > 0) return wait(`${entry.name} is waiting for ${unmet.join(', ')}`);
    if (observation.stage !== 'running') return wait(`${entry.name} is ${observation.stage}`);
    const problems = await cluster.talos(entry, (client) => readServiceProblems(client, { entry, spec }, signal));
    if (problems.length > 0) return wait(`${entry.name}: ${problems.join('; ')}`);
    const node = await cluster.kube((client) => client.get('v1', 'Node', entry.name, undefined, signal));
    const readiness = node === undefined ? undefined : nodeReadiness(node);
    return readiness === undefined || readiness.kind === 'ready' ? pass : wait(readiness.reason);
  },
});
