import { readStorage } from '../../../cluster/index.ts';
import { type ExitCode, faultFrom } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import { renderDisk } from '../../../rack/machines/matching/resolve-disk.ts';
import type { OpenRack, RackPorts } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import { type RackJob, runOnRack } from '../../../rack/run/run-on-rack.ts';
import { outcomeOf, type RunOutcome } from '../../../rack/run/run-outcome.ts';
import { warnOfEvictions } from '../../disruption/drain/warn-of-evictions.ts';
import { takeNodeDown } from '../../disruption/take-node-down.ts';
import { withUncordon } from '../../disruption/uncordon-on-exit.ts';
import { backupDeps } from '../../etcd/backup/backup-deps.ts';
import { backupStep } from '../../etcd/backup/backup-step.ts';
import { proposeRemoveDead } from '../remove-dead/run-remove-dead.ts';
import { isOtherMachine } from '../replace/needs-removal.ts';
import { isRemoved, slotOf } from '../replace/slot-of.ts';
import { previewReset, proposeReset, type ResetOptions, resetSteps } from '../reset/run-reset.ts';
import { evacuateNode } from './evacuate-node.ts';
import { removeFromLinstor } from './remove-from-linstor.ts';
import { removeTalosconfigEndpoint } from './remove-talosconfig-endpoint.ts';
import { nodeLostBlockers } from './replica-blockers.ts';
import { dataLeftBehind, evacuatedGate, readUnmovable } from './unmovable-data.ts';

/**
 * Permanently removes a machine from etcd, Kubernetes, LINSTOR and the talosconfig, after which it can be deleted from
 * the rack file. Never throws.
 */
export const runRemove = (options: ResetOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, remove);

const remove = (options: ResetOptions): RackJob => {
  const entry = ensureMachine(options.rackFile.spec, options.machine);
  return {
    async steps(rack) {
      if (!rack.memory.hasCluster()) throw noCluster({ rack: options.rackFile.spec.name });
      return resetSteps(rack, options);
    },
    work: (rack) => removeMachine(rack, entry, options),
  };
};

async function removeMachine(rack: OpenRack, entry: MachineSpec, options: ResetOptions): Promise<RunOutcome> {
  const outcome = await leaveCluster(rack, entry, options);
  if (outcome.kind !== 'done') return outcome;
  const early = outcomeOf(await rack.execute([removeTalosconfigEndpoint(rack, entry)]));
  if (early !== undefined) return early;
  const done = `${outcome.what}. Delete ${entry.name} from the rack file`;
  const forgotten = await removeFromLinstor(rack, entry, options.approval);
  return forgotten === undefined || forgotten.kind === 'done' ? { ...outcome, what: done } : forgotten;
}

/**
 * A reachable machine leaves gracefully and is wiped. An unreachable one is declared dead by the operator, and is held
 * if it returns.
 */
export async function leaveCluster(rack: OpenRack, entry: MachineSpec, options: ResetOptions): Promise<RunOutcome> {
  const { name } = entry;
  const { stop, emit } = options;
  const slot = slotOf(rack, entry);
  // A waiting replacement says nothing about the machine that has this name in the cluster.
  const isReplacement = (slot.past.isConfirmed || isRemoved(rack, name)) && isOtherMachine(slot);
  const seen = isReplacement
    ? undefined
    : await machineFinder({ ...options.rackFile, ...rack.watch })(entry, stop).catch(() => undefined);
  const { storage, unmovable = [] } = (await inspectStorage(rack, name)) ?? {};
  if (seen?.mode === 'configured' && unmovable.length > 0) throw dataLeftBehind({ name, reasons: unmovable });
  if (seen?.mode === 'configured' && storage?.replicas.some(({ node }) => node === name) === true) {
    const wiped = (await previewReset(rack, entry, seen)).map(({ disk }) => renderDisk(disk));
    emit({
      type: 'plan.doubted',
      reason: `After the volumes of ${name} have moved, a second plan wipes ${wiped.join(' and ')}.`,
    });
    return withUncordon(rack, async () => {
      const moved = await evacuate(rack, entry, options);
      return moved.kind === 'done' ? resetEvacuated(rack, options) : moved;
    });
  }
  for (const reason of [...(storage === undefined ? [] : nodeLostBlockers(storage, name)), ...unmovable])
    emit({ type: 'plan.doubted', reason: `Keep the disks of ${name}: ${reason}.` });
  return seen === undefined
    ? runProposal(rack, await proposeRemoveDead(rack, entry, options))
    : withUncordon(rack, () => resetEvacuated(rack, options));
}

/** Drains the node, then evacuates its replicas. Pods go first because a volume in use cannot leave the node. */
async function evacuate(rack: OpenRack, entry: MachineSpec, { approval, stop }: ResetOptions): Promise<RunOutcome> {
  const { name } = entry;
  const { claim, cluster, journal } = rack;
  const saved = backupStep({ ...backupDeps(rack), after: [] });
  const move = { ...evacuateNode(name, cluster.kube, [saved.id]), gates: [claim.gate] };
  const takenDown = takeNodeDown(
    entry,
    { spec: rack.options.rackFile.spec, cluster, journal },
    { after: [claim.step.id], steps: [saved, move], gates: [] },
  );
  return runProposal(rack, {
    ...(await proposeSteps(rack, [claim.step, ...takenDown], {
      machines: [entry],
      approval,
      done: `no volumes remain on ${name}`,
    })),
    async ensureReady() {
      await move.check(journal.pastOf(move.id), stop);
      await warnOfEvictions(rack, [entry]);
      return undefined;
    },
  });
}

async function resetEvacuated(rack: OpenRack, options: ResetOptions): Promise<RunOutcome> {
  const proposal = await proposeReset(rack, options, (copies) =>
    evacuatedGate(options.machine, rack.cluster.kube, copies),
  );
  return 'early' in proposal ? proposal.early : runProposal(rack, proposal);
}

/**
 * Reads the node's storage state. Returns `undefined` if Kubernetes is unreachable; the reset then checks the machine's
 * own DRBD devices before wiping.
 */
const inspectStorage = ({ cluster, options }: OpenRack, name: string) =>
  cluster
    .kube(async (client) => ({
      storage: await readStorage(client, options.stop),
      unmovable: await readUnmovable(client, name, options.stop),
    }))
    .catch((thrown: unknown) => {
      const fault = faultFrom(thrown);
      if (fault.kind !== 'environment') throw fault;
      options.emit({ type: 'plan.doubted', reason: `Cannot query LINSTOR, if it is installed: ${fault.message}.` });
      return undefined;
    });
