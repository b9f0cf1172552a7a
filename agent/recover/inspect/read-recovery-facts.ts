import { faultFrom } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import { wasClusterFound } from '../../../rack/memory/found-cluster.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { readSlowSyncs } from '../../etcd/member/read-slow-syncs.ts';
import { isOtherMachine } from '../../node/replace/needs-removal.ts';
import { isRemoved, slotOf } from '../../node/replace/slot-of.ts';
import { findReturned } from '../../node/returned/find-returned.ts';
import { isRebooting } from '../../power/reboot/run-reboot.ts';
import { isNoResponse, isTimeout, type MachineFacts, responseOf } from '../../status/cluster-facts.ts';
import { readClusterFacts } from '../../status/read-cluster-facts.ts';
import { readJournalFacts } from '../../status/read-journal-facts.ts';
import type { RecoveryFacts } from '../recovery-case.ts';
import { inspectAccess } from './inspect-access.ts';
import { inspectPowerStates } from './inspect-power-states.ts';
import { inspectReplicaShortages } from './inspect-replica-shortages.ts';
import { inspectVip } from './inspect-vip.ts';

/** Collects the facts for `recover`: those of `status`, plus the ones that take too long for it. */
export async function readRecoveryFacts(rack: OpenRack): Promise<RecoveryFacts> {
  const { cluster, options, ports, memory, journal } = rack;
  const {
    rackFile: { spec },
    stateDirectory,
    stop,
  } = options;
  const answers = await readClusterFacts({ spec, cluster }, ports.clock);
  const answering = spec.machines.filter(
    ({ role }, at) => role === 'controlplane' && responseOf(answers.machines[at]?.talos) !== undefined,
  );
  const slowOf = (entry: MachineSpec) =>
    cluster
      .talos(entry, (client) => readSlowSyncs(client, ports.clock.now().getTime(), stop))
      .catch((thrown: unknown) =>
        // Talos has no log for an etcd that never started.
        faultFrom(thrown).isTimeout ? undefined : [],
      );
  const [machines, vip, switches, slow] = await Promise.all([
    Promise.all(answers.machines.map((machine) => findInMaintenanceMode(rack, machine))),
    spec.network.vip === undefined ? undefined : inspectVip(rack, answering),
    inspectPowerStates(rack, answers.machines),
    Promise.all(answering.map(async (entry) => [entry.name, await slowOf(entry)] as const)),
  ]);
  const replicas = await inspectReplicaShortages(rack, answers);
  const names = spec.machines.map(({ name }) => name);
  return {
    ...{ ...answers, machines, ...(vip && { vip }), switches },
    memory: await readJournalFacts(`${stateDirectory}/journal.jsonl`, spec, ports, journal),
    restore: memory.restore.stage(),
    rebooting: names.filter((name) => isRebooting(journal, name) && memory.installOf(name).isConfirmed),
    installing: names.filter((name) => memory.installOf(name).isUncertain),
    returned: await findReturned(rack, responseOf(answers.kubernetes)?.nodes ?? []),
    shortages: replicas.shortages,
    badAccess: await inspectAccess({ ...rack, needsKubeconfig: !wasClusterFound(journal) }),
    slowSyncs: new Map(slow.flatMap(([name, waits]) => (waits === undefined ? [] : [[name, waits] as const]))),
    unknown: [
      ...slow.filter(([, waits]) => waits === undefined).map(([name]) => `the etcd log of ${name} timed out`),
      ...(vip?.timedOut ?? []).map((name) => `the addresses of ${name} timed out`),
      ...(vip?.isVipTimedOut === true && !isNoResponse(answers.kubernetes)
        ? ['the readiness check at the VIP timed out']
        : []),
      ...replicas.unknown,
    ],
  };
}

/**
 * Looks for an unreachable machine at its DHCP address, where it is if it has lost its config. A replacement waiting
 * there says nothing about the old machine.
 */
async function findInMaintenanceMode(rack: OpenRack, machine: MachineFacts): Promise<MachineFacts> {
  const { rackFile, stop } = rack.options;
  if (!isNoResponse(machine.talos)) return machine;
  const entry = ensureMachine(rackFile.spec, machine.name);
  const slot = slotOf(rack, entry);
  if (isRemoved(rack, entry.name) || (slot.past.isConfirmed && isOtherMachine(slot))) return machine;
  const seen = await machineFinder({ ...rackFile, ...rack.watch })(entry, stop).catch(() => undefined);
  if (seen?.mode === 'maintenance') return { ...machine, talos: { ...seen, stage: 'maintenance' } };
  return seen?.address === entry.address && isTimeout(machine.talos) ? { ...machine, talos: seen } : machine;
}
