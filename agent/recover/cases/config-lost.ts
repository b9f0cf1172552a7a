import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import { inSequence } from '../../../core/plan/in-sequence.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { ensureMachine } from '../../../rack/machines/choosing/ensure-machine.ts';
import { machineFinder } from '../../../rack/machines/choosing/find-machine.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import type { RunOutcome } from '../../../rack/run/run-outcome.ts';
import { backUpFirst } from '../../etcd/backup/back-up-first.ts';
import { leaveEtcd } from '../../etcd/member/leave-etcd.ts';
import { forgetInstall } from '../../node/add/forget-install.ts';
import { machinesOnly } from '../../node/add/machines-only.ts';
import { type AddWish, proposeNodeAdd } from '../../node/add/run-node-add.ts';
import { isOtherMachine } from '../../node/replace/judge-slot.ts';
import { replaceMachine } from '../../node/replace/replace-machine.ts';
import { slotOf } from '../../node/replace/slot-of.ts';
import { deleteNode } from '../../node/reset/leave-kubernetes.ts';
import { resetSite } from '../../node/reset/reset-site.ts';
import { proposeWipe } from '../../node/wipe/run-wipe.ts';
import { type MachineFacts, told } from '../../status/cluster-facts.ts';
import type { RecoveryCase } from '../recovery-case.ts';
import { ailment } from './ailment.ts';

/** An installed machine is in maintenance mode. It is removed from the cluster and then installed like a new one. */
export const configLost = (role: MachineFacts['role']): RecoveryCase =>
  ailment({
    kind: 'config-lost',
    seenBy: ({ name, role: own, talos }, { memory, installing = [] }) =>
      own === role &&
      told(talos)?.stage === 'maintenance' &&
      told(memory)?.installed.has(name) === true &&
      !installing.includes(name)
        ? 'maintenance mode'
        : undefined,
    says: 'was installed, but has lost its machine config',
    async recover(rack, { machine = '' }, wish) {
      const entry = ensureMachine(rack.options.rackFile.spec, machine);
      // A replacement waiting at the address does not prove that the old machine is off.
      if (isOtherMachine(slotOf(rack, entry)))
        return replaceMachine(rack, entry, machinesOnly(wish, rack.options.rackFile.spec.name));
      const { etcd, backup, claim } = resetSite(rack, entry, {
        isKubeThere: true,
        isRunning: false,
        approved: undefined,
      });
      const gates = [blankGate(rack, entry), claim.gate];
      const plan = inSequence([
        claim.step,
        backUpFirst({ ...backup, after: [] }),
        ...[
          leaveEtcd({ ...etcd, entry, after: [] }),
          deleteNode(machine, rack.cluster.kube, []),
          forgetInstall(machine, rack.memory, []),
        ].map((step) => ({ ...step, gates })),
      ]);
      const outcome = await runProposal(
        rack,
        await proposeSteps(rack, plan, { ...wish, machines: [entry], done: `${machine} was removed from the cluster` }),
      );
      return outcome.kind === 'done' ? install(rack, entry, wish) : outcome;
    },
  });

/** An install was interrupted or never started. */
export const halfInstalled: RecoveryCase = ailment({
  kind: 'half-installed',
  seenBy({ name, talos }, { memory, installing = [] }) {
    if (installing.includes(name)) return 'its install started but was never confirmed';
    const isWaiting = told(talos)?.stage === 'maintenance' && told(memory)?.installed.has(name) === false;
    return isWaiting ? 'it is in maintenance mode' : undefined;
  },
  says: 'is in the rack file, but not installed',
  recover: (rack, { machine = '' }, wish) => install(rack, ensureMachine(rack.options.rackFile.spec, machine), wish),
});

async function install(rack: OpenRack, entry: MachineSpec, given: AddWish): Promise<RunOutcome> {
  const { options, watch } = rack;
  const wish = machinesOnly(given, options.rackFile.spec.name);
  const seen = await machineFinder({ ...options.rackFile, ...watch })(entry, options.stop).catch(() => undefined);
  if (seen?.stage === 'maintenance' && (seen.systemDisk !== undefined || seen.holdsMeta)) {
    const wipe = await proposeWipe(rack, { ...options, ...wish, machine: entry.name });
    const outcome = 'early' in wipe ? wipe.early : await runProposal(rack, wipe);
    if (outcome.kind !== 'done') return outcome;
  }
  const proposal = await proposeNodeAdd(rack, wish, entry.name);
  return 'early' in proposal ? proposal.early : runProposal(rack, proposal);
}

const blankGate = ({ options, watch }: OpenRack, entry: MachineSpec): Gate => ({
  id: 'still-blank',
  title: 'The machine is still in maintenance mode',
  isFinal: true,
  async check(_found, signal) {
    const { mode } = await machineFinder({ ...options.rackFile, ...watch })(entry, signal);
    return mode === 'maintenance' ? pass : wait(`${entry.name} runs from its disk again`);
  },
});
