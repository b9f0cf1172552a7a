import { defineFault, type ExitCode, faultFrom } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { Gate } from '../../../core/plan/gate.ts';
import type { Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { usesVirtualMedia } from '../../../core/rack-spec/virtual-media.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { discoveryPlan } from '../../../rack/discovery/discovery-plan.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { resolveMachine } from '../../../rack/machines/matching/resolve-machines.ts';
import { resetStepId } from '../../../rack/memory/machine-history.ts';
import { asMediaMachine, ejectMediaStep } from '../../../rack/power/media-steps.ts';
import { requirePowerControl } from '../../../rack/power/require-power-control.ts';
import { type Approval, requestApproval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack, RackOptions, RackPorts } from '../../../rack/run/open-rack.ts';
import { type Proposal, runProposal } from '../../../rack/run/operate.ts';
import { type RackJob, runOnRack } from '../../../rack/run/run-on-rack.ts';
import { outcomeOf, type RunOutcome } from '../../../rack/run/run-outcome.ts';
import { serveBeforeWipe, serveIfAbsent } from '../../../rack/run/serve-network-boot.ts';
import { type DisksToWrite, viewPlan } from '../../../rack/run/view-plan.ts';
import { warnOfEvictions } from '../../disruption/drain/warn-of-evictions.ts';
import type { DisruptionPolicy } from '../../disruption/gates/disruption-policy.ts';
import { withUncordon } from '../../disruption/uncordon-on-exit.ts';
import { isKubernetesReachable, removalOutcome } from '../../disruption/without-kubernetes.ts';
import { leaveEtcdStepId } from '../../etcd/member/leave-etcd.ts';
import { classifyEarlierReset } from './earlier-reset.ts';
import { decodeOtherDisks, type WipedDisk } from './other-wiped-disks.ts';
import { resetDeps } from './reset-deps.ts';
import { systemDiskId } from './reset-machine.ts';
import { etcdRemovalGate, resetPlan } from './reset-plan.ts';

export interface ResetOptions extends RackOptions, Partial<Pick<DisruptionPolicy, 'offlineBecause'>> {
  /** The machine's name in the rack file. */
  readonly machine: string;
  readonly approval: Approval;
  readonly discoveryTimeout: Millis;
}

const systemDiskUnknown = defineFault<{ name: string }>('installer/system-disk-unknown', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name }) => `Cannot identify the system disk of ${name} by serial number or WWID`,
  state: () => 'Nothing was changed.',
  remedy: () =>
    'Run the same command again once the machine is up. If the error persists, wipe the disk by other means: Rackwright never wipes a disk that it cannot identify.',
});

/**
 * Removes one machine from Kubernetes and etcd, wipes its system disk and returns it to maintenance mode. Never throws.
 */
export const runReset = (options: ResetOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, reset);

const reset = (options: ResetOptions): RackJob => ({
  steps: async (rack) => resetSteps(rack, options),
  work: (rack) => resetNode(rack, options),
});

/** Proposes and runs the reset. If it stops before the machine is changed, the node is uncordoned again. */
export const resetNode = (rack: OpenRack, options: ResetOptions): Promise<RunOutcome> =>
  withUncordon(rack, async () => {
    const proposal = await proposeReset(rack, options);
    return 'early' in proposal ? proposal.early : runProposal(rack, proposal);
  });

/** Returns the steps that may run, as far as they are known before inspecting the machine. */
export const resetSteps = (rack: OpenRack, options: ResetOptions): Plan =>
  resetPlan(resetDeps(rack, entryOf(options), { isKubeReachable: true, isRunning: true, approved: undefined }));

/**
 * Proposes resetting one machine, showing the disks to be wiped. `tighten` lets the caller make the volume gate
 * stricter.
 */
export async function proposeReset(
  rack: OpenRack,
  options: ResetOptions,
  tighten = (copies: Gate) => copies,
): Promise<Proposal<string> | { readonly early: RunOutcome }> {
  const { memory, journal, watch } = rack;
  const { rackFile, machine: name, approval, offlineBecause, stop } = options;
  const entry = entryOf(options);
  await serveIfAbsent(rack, entry);
  const withMedia = usesVirtualMedia(rackFile.spec, entry)
    ? asMediaMachine(rack, entry, requirePowerControl(entry, await rack.power(entry)))
    : undefined;
  // An interrupted reset may have left the machine booting from the ISO.
  if (withMedia !== undefined) await rack.media.serve(entry);
  const isInProgress = (machine: string) => machine === name;
  const discovery = discoveryPlan({ ...rackFile, ...watch, isInProgress, timeout: options.discoveryTimeout });
  const early = outcomeOf(await rack.execute(discovery.filter(({ machine }) => machine === name)));
  if (early !== undefined) return { early };

  const talos = observed(rack, entry);
  const earlier = classifyEarlierReset(memory, name, talos);
  const id = resetStepId(name);
  const isUnfinished = earlier === 'going-on';
  const disks = diskToWipe(name, talos, isUnfinished);
  const recordedOthers = isUnfinished ? decodeOtherDisks(journal.pastOf(id).memory) : [];
  const others = await readOtherDisks(rack, entry, talos).catch((thrown: unknown) => {
    // A machine that is being reset may stop responding at any moment.
    if (isUnfinished && faultFrom(thrown).kind === 'environment') return undefined;
    throw thrown;
  });
  // The earlier approval covers only the disks that were shown then.
  const isResumed = isUnfinished && (others ?? []).every((one) => recordedOthers.includes(one.id));
  const approvedOthers = others?.map((one) => one.id) ?? recordedOthers;
  // When resuming, use the disk that was approved earlier: a partly reset machine may no longer report it.
  const approved = (isUnfinished ? memory.resetOf(name).disk : undefined) ?? disks.get(name)?.id;
  const isKubeReachable = await isKubernetesReachable(rack);
  const isRunning = talos?.mode !== 'maintenance';
  const deps = resetDeps(rack, entry, { isKubeReachable, isRunning, approved, approvedOthers }, { offlineBecause });
  const plan = [
    ...resetPlan({ ...deps, copies: tighten(deps.copies) }),
    ...(withMedia ? [ejectMediaStep(rack, withMedia, { after: [id], timeout: options.discoveryTimeout })] : []),
  ];
  const spec = { ...rackFile.spec, machines: [entry] };
  const otherDisks = new Map([[name, others ?? []]]);
  const view = await viewPlan({ spec, rack: watch.rack(), disks, otherDisks, checks: [], blocked: new Map() }, plan);
  return {
    view,
    async ensureReady() {
      const past = earlier === 'void' ? { uncertain: false, confirmed: false } : journal.pastOf(id);
      // Report anything that blocks the etcd removal or the wipe before running the steps that lead up to them.
      // The only control plane is almost certainly the last etcd member, so an etcd that does not respond stops it too.
      const isSole =
        entry.role === 'controlplane' && rackFile.spec.machines.every((one) => one === entry || one.role === 'worker');
      const onFailure = isSole && !isUnfinished ? undefined : ignoreEnvironmentFault;
      for (const step of plan.filter((one) => one.id === id || one.id === leaveEtcdStepId(name)))
        await step.check(step.id === id ? past : journal.pastOf(step.id), stop).catch(onFailure);
      if (isRunning) await serveBeforeWipe(rack);
      if (isKubeReachable && isRunning) await warnOfEvictions(rack, [entry]).catch(ignoreEnvironmentFault);
      return undefined;
    },
    approve: async () => (isResumed ? 'an earlier run' : requestApproval(view, [name], approval)),
    assumed: 'a dry run',
    async plan(by: string) {
      const isNewReset = earlier === 'void' || memory.resetOf(name).isConfirmed;
      if (isNewReset) await memory.allowReset(name, `reset again, approved by ${by}`);
      return plan;
    },
    ...removalOutcome(rack, { name, what: `${name} is in maintenance mode`, isKubeReachable }),
  };
}

/**
 * Checks what a reset of this running machine would refuse regardless of its volumes, and returns the disks that it
 * would wipe. For operations that disrupt the machine before they propose the reset.
 */
export async function previewReset(
  rack: OpenRack,
  entry: MachineSpec,
  talos: TalosObservation,
): Promise<readonly WipedDisk[]> {
  await serveBeforeWipe(rack);
  const { etcd } = resetDeps(rack, entry, { isKubeReachable: true, isRunning: true, approved: undefined });
  await etcdRemovalGate({ ...etcd, entry })
    .check(undefined, rack.options.stop)
    .catch(ignoreEnvironmentFault);
  return [...diskToWipe(entry.name, talos, false).values(), ...((await readOtherDisks(rack, entry, talos)) ?? [])];
}

/** Reads the other disks that a reset wipes. Returns `undefined` if the machine is not running from its disk. */
async function readOtherDisks(
  rack: OpenRack,
  entry: MachineSpec,
  talos: TalosObservation | undefined,
): Promise<readonly WipedDisk[] | undefined> {
  if (talos?.mode !== 'configured' || talos.stage === 'resetting') return undefined;
  const { machine } = resetDeps(rack, entry, { isKubeReachable: false, isRunning: true, approved: undefined });
  return machine.readOthers(talos, rack.options.stop);
}

/** The steps themselves wait for a machine that is briefly unreachable. */
function ignoreEnvironmentFault(thrown: unknown): void {
  if (faultFrom(thrown).kind !== 'environment') throw thrown;
}

const entryOf = ({ rackFile, machine }: ResetOptions): MachineSpec => ensureMachine(rackFile.spec, machine);

const observed = ({ watch, options }: OpenRack, entry: MachineSpec): TalosObservation | undefined => {
  const resolution = resolveMachine(entry, options.rackFile.spec, watch.rack());
  return resolution.kind === 'found' ? resolution.machine.talos : undefined;
};

/**
 * Returns the system disk to be wiped, or none for a machine in maintenance mode. Fault
 * `installer/system-disk-unknown`.
 */
function diskToWipe(name: string, talos: TalosObservation | undefined, isResumed: boolean): DisksToWrite {
  const disk = talos?.disks.find((one) => one.name === talos.systemDisk);
  const id = talos === undefined ? undefined : systemDiskId(talos);
  if (talos?.mode !== 'maintenance' && disk !== undefined && id !== undefined) return new Map([[name, { disk, id }]]);
  if (talos?.mode === 'maintenance' || isResumed) return new Map();
  throw systemDiskUnknown({ name });
}
