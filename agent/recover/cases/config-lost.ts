import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import { inSequence } from '../../../core/plan/in-sequence.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import type { RunOutcome } from '../../../rack/run/run-outcome.ts';
import { backupStep } from '../../etcd/backup/backup-step.ts';
import { leaveEtcd } from '../../etcd/member/leave-etcd.ts';
import { forgetInstall } from '../../node/add/clear-install-record.ts';
import { type AddPolicy, proposeNodeAdd } from '../../node/add/run-node-add.ts';
import { withoutClusterConfirmation } from '../../node/add/without-cluster-confirmation.ts';
import { isOtherMachine } from '../../node/replace/needs-removal.ts';
import { replaceMachine } from '../../node/replace/replace-machine.ts';
import { slotOf } from '../../node/replace/slot-of.ts';
import { deleteNode } from '../../node/reset/delete-node.ts';
import { leaveOvn, runsOvn } from '../../node/reset/leave-ovn.ts';
import { resetDeps } from '../../node/reset/reset-deps.ts';
import { proposeWipe } from '../../node/wipe/run-wipe.ts';
import { type MachineFacts, responseOf } from '../../status/cluster-facts.ts';
import type { RecoveryCase } from '../recovery-case.ts';
import { perMachineCase } from './per-machine-case.ts';

/** An installed machine is in maintenance mode. It is removed from the cluster and then installed like a new one. */
export const configLost = (role: MachineFacts['role']): RecoveryCase =>
  perMachineCase({
    kind: 'config-lost',
    seenBy: ({ name, role: own, talos }, { memory, installing = [] }) =>
      own === role &&
      responseOf(talos)?.stage === 'maintenance' &&
      responseOf(memory)?.installed.has(name) === true &&
      !installing.includes(name)
        ? 'maintenance mode'
        : undefined,
    says: 'was installed, but has lost its machine config',
    async recover(rack, { machine = '' }, policy) {
      const entry = ensureMachine(rack.options.rackFile.spec, machine);
      // A replacement waiting at the address does not prove that the old machine is off.
      if (isOtherMachine(slotOf(rack, entry)))
        return replaceMachine(rack, entry, withoutClusterConfirmation(policy, rack.options.rackFile.spec.name));
      const { etcd, backup, claim } = resetDeps(rack, entry, {
        isKubeReachable: true,
        isRunning: false,
        approved: undefined,
      });
      const gates = [maintenanceModeGate(rack, entry), claim.gate];
      const plan = inSequence([
        claim.step,
        backupStep({ ...backup, after: [] }),
        ...[
          leaveEtcd({ ...etcd, entry, after: [] }),
          deleteNode(machine, rack.cluster.kube, []),
          ...(runsOvn(entry, rack.options.rackFile.spec) ? [leaveOvn(entry, rack.cluster.kube, [])] : []),
          forgetInstall(machine, rack.memory, []),
        ].map((step) => ({ ...step, gates })),
      ]);
      const outcome = await runProposal(
        rack,
        await proposeSteps(rack, plan, {
          ...policy,
          machines: [entry],
          done: `${machine} was removed from the cluster`,
        }),
      );
      return outcome.kind === 'done' ? install(rack, entry, policy) : outcome;
    },
  });

/** An install was interrupted or never started. */
export const halfInstalled: RecoveryCase = perMachineCase({
  kind: 'half-installed',
  seenBy({ name, talos }, { memory, installing = [] }) {
    if (installing.includes(name)) return 'its install started but was never confirmed';
    const isWaiting = responseOf(talos)?.stage === 'maintenance' && responseOf(memory)?.installed.has(name) === false;
    return isWaiting ? 'it is in maintenance mode' : undefined;
  },
  says: 'is in the rack file, but not installed',
  recover: (rack, { machine = '' }, policy) =>
    install(rack, ensureMachine(rack.options.rackFile.spec, machine), policy),
});

async function install(rack: OpenRack, entry: MachineSpec, given: AddPolicy): Promise<RunOutcome> {
  const { options, watch } = rack;
  const policy = withoutClusterConfirmation(given, options.rackFile.spec.name);
  const seen = await machineFinder({ ...options.rackFile, ...watch })(entry, options.stop).catch(() => undefined);
  if (seen?.stage === 'maintenance' && (seen.systemDisk !== undefined || seen.holdsMeta)) {
    const wipe = await proposeWipe(rack, { ...options, ...policy, machine: entry.name });
    const outcome = 'early' in wipe ? wipe.early : await runProposal(rack, wipe);
    if (outcome.kind !== 'done') return outcome;
  }
  const proposal = await proposeNodeAdd(rack, policy, entry.name);
  return 'early' in proposal ? proposal.early : runProposal(rack, proposal);
}

const maintenanceModeGate = ({ options, watch }: OpenRack, entry: MachineSpec): Gate => ({
  id: 'still-blank',
  title: 'The machine is still in maintenance mode',
  isFinal: true,
  async check(_found, signal) {
    const { mode } = await machineFinder({ ...options.rackFile, ...watch })(entry, signal);
    return mode === 'maintenance' ? pass : wait(`${entry.name} runs from its disk again`);
  },
});
