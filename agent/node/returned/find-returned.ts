import { askGates, type Gate } from '../../../core/plan/gate.ts';
import { isSameUuid } from '../../../core/values/smbios-uuid.ts';
import { askEtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import type { RemovedMachine } from '../../../rack/memory/removed-machines.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { noMemberGate } from '../../disruption/gates/no-member-gate.ts';
import type { NodeFacts } from '../../status/cluster-facts.ts';

/** A removed machine that runs from its old disk. */
export interface Returned extends RemovedMachine {
  /** Where it answers; absent when only Kubernetes hears it. */
  readonly address?: string | undefined;
}

/** Those that run, and that etcd does not count on. */
export async function findReturned(rack: OpenRack, nodes: readonly NodeFacts[]): Promise<readonly Returned[]> {
  const { stop } = rack.options;
  const found = rack.memory.removedMachines().map(async (removed) => {
    const address = await whereRuns(rack, removed, stop);
    if (address === undefined && !isReporting(rack, removed, nodes)) return [];
    const { kind } = await askGates(unneededGates(rack, removed), undefined, stop);
    return kind === 'pass' ? [{ ...removed, address }] : [];
  });
  return (await Promise.all(found)).flat();
}

/** A removal that was broken off leaves a machine its vote. Only those that were not given up are asked about that. */
export function unneededGates({ options, memory, cluster }: OpenRack, { name, isReplaced }: RemovedMachine): Gate[] {
  const kept = options.rackFile.spec.machines.filter(
    (one) => one.role === 'controlplane' && memory.installOf(one.name).isBegun,
  );
  return isReplaced ? [] : [noMemberGate(name, (signal) => askEtcdCluster(kept, cluster.talos, signal))];
}

/** The address at which it answers with a config: that of its entry, or the one at which it was seen last. */
export async function whereRuns(
  rack: OpenRack,
  { name, macs }: RemovedMachine,
  signal: AbortSignal,
): Promise<string | undefined> {
  const entry = rack.options.rackFile.spec.machines.find((one) => one.name === name);
  for (const address of new Set([entry?.address, seenWith(rack, macs)?.address].filter((one) => one !== undefined))) {
    const answer = await rack.watch.look(address, signal).catch(() => undefined);
    if (answer?.mode === 'configured' && answer.links.some(({ mac }) => macs.includes(mac))) return address;
  }
  return undefined;
}

/** Boards of one make may all have one UUID, which tells nothing then. */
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
