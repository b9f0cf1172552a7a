import type { ExitCode } from '../../core/fault.ts';
import type { Plan, Step } from '../../core/plan/step.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { MachinePower } from '../../pxe/index.ts';
import { discoveryTimeout } from '../../rack/discovery/discovery-plan.ts';
import { ensureMachine } from '../../rack/machines/matching/ensure-machine.ts';
import { describeRemoval } from '../../rack/memory/removed-machines.ts';
import { asMediaMachine, attachMediaStep, ejectMediaStep } from '../../rack/power/media-steps.ts';
import { powerOffStep } from '../../rack/power/power-off.ts';
import { powerOnStep } from '../../rack/power/power-on.ts';
import { requirePowerControl } from '../../rack/power/require-power-control.ts';
import { shutDownThroughTalos } from '../../rack/power/shut-down-through-talos.ts';
import { type Approval, requestApproval } from '../../rack/run/approve-plan.ts';
import type { OpenRack, RackOptions, RackPorts } from '../../rack/run/open-rack.ts';
import { operate, type Proposal } from '../../rack/run/operate.ts';
import { runOnRack } from '../../rack/run/run-on-rack.ts';
import { viewPlan } from '../../rack/run/view-plan.ts';
import type { DisruptionPolicy } from '../disruption/gates/disruption-policy.ts';
import { checkVolumesAfterReboot, mayHaveVolumes } from '../disruption/volumes/check-volumes-after-reboot.ts';
import { isKubernetesReachable } from '../disruption/without-kubernetes.ts';
import { removedMachineFor } from '../node/returned/removed-machine-for.ts';
import { type Member, memberGates, membersAmong } from './members.ts';

export type PowerRequest = 'on' | 'off' | 'cycle';

export interface PowerOptions extends RackOptions, Pick<DisruptionPolicy, 'offlineBecause'> {
  /** The machines' names in the rack file. */
  readonly machines: readonly string[];
  readonly request: PowerRequest;
  readonly approval: Approval;
}

/** Powers machines on or off, or power-cycles them. Never throws. */
export const runPower = (options: PowerOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, (complete) =>
    operate({ steps: async () => [], propose: (rack) => propose(rack, complete) }),
  );

interface Switched {
  readonly entry: MachineSpec;
  readonly power: MachinePower;
}

async function propose(
  rack: OpenRack,
  { machines, request, approval, offlineBecause }: PowerOptions,
): Promise<Proposal<unknown>> {
  const { spec } = rack.options.rackFile;
  const switched: Switched[] = [];
  for (const name of new Set(machines)) {
    const entry = ensureMachine(spec, name);
    switched.push({ entry, power: requirePowerControl(entry, await rack.power(entry)) });
  }
  const entries = switched.map(({ entry }) => entry);
  const members = request === 'on' ? [] : await membersAmong(rack, entries);
  const isKubeReachable = members.length > 0 && (await isKubernetesReachable(rack));
  const planNow = () => planPower(rack, { switched, members, request, isKubeReachable }, { offlineBecause });
  const view = await viewPlan(
    { spec: { ...spec, machines: entries }, rack: rack.watch.rack(), disks: new Map(), checks: [], blocked: new Map() },
    planNow(),
  );
  // The workloads of these machines cannot be queried, so the effect of powering them off is unknown.
  const unverifiable = members.filter(({ observation }) => observation === undefined || !isKubeReachable);
  const removed = request === 'off' ? [] : entries.flatMap((entry) => removedMachineFor(rack, entry) ?? []);
  return {
    view,
    async ensureReady() {
      const bootsFromNetwork = request !== 'off' && entries.some(({ name }) => !rack.memory.installOf(name).wasStarted);
      if (bootsFromNetwork && !rack.options.readOnly) await rack.bootServer.tryStart();
      return undefined;
    },
    async approve() {
      for (const one of removed)
        rack.options.emit({ type: 'plan.doubted', reason: `${one.name}: ${describeRemoval(one)}` });
      const names = unverifiable.map(({ entry }) => entry.name);
      if (names.length > 0) return requestApproval(view, names, approval, 'cuts the power to');
      return request === 'on' && removed.length === 0 ? 'nobody' : requestApproval(view, [], approval);
    },
    assumed: undefined,
    plan: planNow,
    done: `${entries.map(({ name }) => name).join(', ')}: ${request === 'off' ? 'off' : 'on'}`,
    ...(request !== 'off' && rack.memory.hasCluster() && mayHaveVolumes(spec) && { next: 'rackwright status' }),
  };
}

interface PowerPlan {
  readonly switched: readonly Switched[];
  readonly members: readonly Member[];
  readonly request: PowerRequest;
  readonly isKubeReachable: boolean;
}

/** Builds the power plan. Cluster members go down one at a time, each only while the others can do without it. */
function planPower(
  rack: OpenRack,
  { switched, members, request, isKubeReachable }: PowerPlan,
  policy: Pick<DisruptionPolicy, 'offlineBecause'>,
): Plan {
  const { clock } = rack.ports;
  const { emit } = rack.options;
  const deps = { spec: rack.options.rackFile.spec, kube: rack.cluster.kube };
  const claimed = isKubeReachable ? [rack.claim.step] : [];
  let before = claimed.map(({ id }) => id);
  const steps = switched.flatMap(({ entry, power }): readonly Step[] => {
    if (request === 'on') return powerOnSteps(rack, { entry, power }, []);
    const member = members.find((one) => one.entry === entry);
    const off = powerOffStep({
      ...{ name: entry.name, power, clock },
      ...(member?.observation && { graceful: { shutDown: shutDownThroughTalos(rack.cluster, entry), emit } }),
      after: member === undefined ? [] : before,
      ...(member === undefined ? {} : memberGates(rack, member, { isKubeReachable }, policy)),
    });
    const on = request === 'cycle' ? powerOnSteps(rack, { entry, power }, [off.id]) : [];
    // A machine that was unreachable may be out of service, and then gets no LINSTOR satellite until `recover` runs.
    const comesBack = isKubeReachable && member?.observation !== undefined;
    const syncChecks = comesBack
      ? on.slice(-1).flatMap(({ id }) => checkVolumesAfterReboot(entry.name, deps, [id]))
      : [];
    const own = [off, ...on, ...syncChecks];
    if (member !== undefined) before = own.slice(-1).map(({ id }) => id);
    return own;
  });
  return [...claimed, ...steps];
}

/** A machine that is not installed has nothing to boot from its disk, so it boots from the network or the ISO. */
function powerOnSteps(rack: OpenRack, { entry, power }: Switched, after: readonly string[]): readonly Step[] {
  const common = { entry, power, clock: rack.ports.clock, waitsBeforePowerOn: after.length > 0 };
  if (rack.memory.installOf(entry.name).wasStarted) return [powerOnStep({ ...common, after })];
  const machine = asMediaMachine(rack, entry, power);
  if (machine === undefined) return [powerOnStep({ ...common, after, fromNetwork: { emit: rack.options.emit } })];
  const attach = attachMediaStep(rack, machine, after);
  const on = powerOnStep({ ...common, after: [attach.id] });
  return [attach, on, ejectMediaStep(rack, machine, { after: [on.id], timeout: discoveryTimeout })];
}
