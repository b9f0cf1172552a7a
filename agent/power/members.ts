import type { TalosObservation } from '../../core/machines/machine.ts';
import type { Gate } from '../../core/plan/gate.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { queryEtcdClusterWithout } from '../../rack/access/etcd-cluster.ts';
import { machineFinder } from '../../rack/machines/matching/find-machine.ts';
import type { PowerOffOptions } from '../../rack/power/power-off.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import type { DisruptionPolicy } from '../disruption/gates/disruption-policy.ts';
import { drbdGate } from '../disruption/gates/drbd-gate.ts';
import { etcdQuorumGate } from '../disruption/gates/etcd-quorum-gate.ts';
import { nodesReadyGate } from '../disruption/gates/workloads/nodes-ready-gate.ts';

/** A machine that belongs to the cluster. */
export interface Member {
  readonly entry: MachineSpec;
  /** Absent if it is unreachable. */
  readonly observation?: TalosObservation;
}

/**
 * Returns the machines that run with the cluster's secrets, and the unreachable ones that are recorded as installed.
 */
export async function membersAmong(
  { memory, watch, options }: OpenRack,
  entries: readonly MachineSpec[],
): Promise<readonly Member[]> {
  const find = machineFinder({ spec: options.rackFile.spec, ...watch });
  const inspections = entries.map(async (entry): Promise<readonly Member[]> => {
    const observation = await find(entry, options.stop).catch(() => undefined);
    if (observation?.mode === 'configured') return [{ entry, observation }];
    return observation === undefined && memory.installOf(entry.name).wasStarted ? [{ entry }] : [];
  });
  return (await Promise.all(inspections)).flat();
}

/** Returns the gates for powering off a member: the same checks as before an upgrade reboots it. */
export function memberGates(
  { cluster, claim, watch, options, ports }: OpenRack,
  { entry, observation }: Member,
  { isKubeReachable }: { readonly isKubeReachable: boolean },
  policy: Pick<DisruptionPolicy, 'offlineBecause'> = { offlineBecause: undefined },
): Pick<PowerOffOptions<{ observation: TalosObservation }>, 'gates' | 'inspect'> {
  const { name, role } = entry;
  const { spec } = options.rackFile;
  const { kube } = cluster;
  const controlPlanes = spec.machines.filter((one) => one.role === 'controlplane');
  const queryEtcd = (signal: AbortSignal) =>
    observation === undefined
      ? queryEtcdClusterWithout(name, controlPlanes, cluster.talos, signal)
      : cluster.etcdCluster(controlPlanes, signal);
  const gates: Gate<{ observation: TalosObservation }>[] = [];
  // The disks of an unreachable machine cannot be read. The operator has to type its name instead.
  if (isKubeReachable && observation !== undefined)
    gates.push(drbdGate({ name, kube, clock: ports.clock, offlineBecause: policy.offlineBecause }));
  if (role === 'controlplane') gates.push(etcdQuorumGate({ name, queryEtcd, outageBecause: undefined }));
  if (isKubeReachable) gates.push(nodesReadyGate([name], kube), claim.gate);
  if (observation === undefined) return { gates };
  const find = machineFinder({ spec, ...watch });
  return { gates, inspect: async (signal) => ({ observation: await find(entry, signal) }) };
}
