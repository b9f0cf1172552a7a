import { evaluateGates, type Gate } from '../../../core/plan/gate.ts';
import { isSameUuid } from '../../../core/values/smbios-uuid.ts';
import { queryEtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import type { RemovedMachine } from '../../../rack/memory/removed-machines.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { notEtcdMemberGate } from '../../disruption/gates/not-etcd-member-gate.ts';
import type { NodeFacts } from '../../status/cluster-facts.ts';

/** A removed machine that is running from its old disk. */
export interface ReturnedMachine extends RemovedMachine {
  /** The address at which it responds. Absent if it is only seen through Kubernetes. */
  readonly address?: string | undefined;
}

/** Finds removed machines that are running and that etcd does not depend on. */
export async function findReturned(rack: OpenRack, nodes: readonly NodeFacts[]): Promise<readonly ReturnedMachine[]> {
  const { stop } = rack.options;
  const found = rack.memory.removedMachines().map(async (removed) => {
    const address = await findRunningAddress(rack, removed, stop);
    if (address === undefined && !isReporting(rack, removed, nodes)) return [];
    const { kind } = await evaluateGates(notAMemberGates(rack, removed), undefined, stop);
    return kind === 'pass' ? [{ ...removed, address }] : [];
  });
  return (await Promise.all(found)).flat();
}

/**
 * Gates that check that a removed machine is no longer an etcd member, since an interrupted removal leaves it its vote.
 * Only control planes that were not removed are queried.
 */
export function notAMemberGates({ options, memory, cluster }: OpenRack, { name, isReplaced }: RemovedMachine): Gate[] {
  const kept = options.rackFile.spec.machines.filter(
    (one) => one.role === 'controlplane' && memory.installOf(one.name).wasStarted,
  );
  return isReplaced ? [] : [notEtcdMemberGate(name, (signal) => queryEtcdCluster(kept, cluster.talos, signal))];
}

/**
 * Returns the address at which a removed machine responds in configured mode: its entry's, or the one where it was last
 * seen.
 */
export async function findRunningAddress(
  rack: OpenRack,
  { name, macs }: RemovedMachine,
  signal: AbortSignal,
): Promise<string | undefined> {
  const entry = rack.options.rackFile.spec.machines.find((one) => one.name === name);
  for (const address of new Set([entry?.address, seenWith(rack, macs)?.address].filter((one) => one !== undefined))) {
    const answer = await rack.watch.inspect(address, signal).catch(() => undefined);
    if (answer?.mode === 'configured' && answer.links.some(({ mac }) => macs.includes(mac))) return address;
  }
  return undefined;
}

/**
 * Whether the removed machine's kubelet reports to Kubernetes, by system UUID. Some boards share one UUID, so a match
 * counts only if the replacement's differs.
 */
function isReporting(rack: OpenRack, { name, macs }: RemovedMachine, nodes: readonly NodeFacts[]): boolean {
  const reported = nodes.find((node) => node.name === name && node.problem === undefined)?.uuid;
  const isOf = (cards: readonly string[]) => {
    const uuid = seenWith(rack, cards)?.uuid;
    return uuid !== undefined && reported !== undefined && isSameUuid(uuid, reported);
  };
  return isOf(macs) && !isOf(rack.memory.installOf(name).macs);
}

const seenWith = ({ watch }: OpenRack, macs: readonly string[]) =>
  [...watch.rack().machines.values()].find((one) => one.macs.some((mac) => macs.includes(mac)));
