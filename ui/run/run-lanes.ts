import { explainStall } from '../../core/boots/explain-stall.ts';
import type { FaultView } from '../../core/fault.ts';
import type { PlanView } from '../../core/plan/plan-view.ts';
import { type Millis, millis, minutes } from '../../core/values/millis.ts';
import { plural } from '../../core/values/plural.ts';
import { renderBytes } from '../text/render-bytes.ts';
import { type MachineState, machineStates, stateOf } from './machine-state.ts';
import { memoizeByObject } from './memoize-by-object.ts';
import {
  isActive,
  type MachineView,
  type RunView,
  type StepStatus,
  type StepView,
  stepStartTime,
  type UnknownMachineView,
} from './run-view.ts';

/** One row of the run page: a machine, the rack-wide steps or the boot server. */
export interface Lane {
  /** The name of the machine, of the rack for rack-wide steps, or of the boot server's interface. */
  readonly name: string;
  readonly machine?: string;
  /** MAC address of a machine that is not in the rack file. */
  readonly stranger?: string;
  readonly state: MachineState;
  /** Step progress. Absent if the lane has no steps. */
  readonly done?: { readonly count: number; readonly of: number };
  /** The current step, or else the state. */
  readonly does: string;
  /** The current step, while it is waiting or running. */
  readonly active?: StepView;
  /** Estimated remaining time. */
  readonly left?: Millis;
  readonly why: string;
  /** The fault of the failed step. */
  readonly fault?: FaultView;
}

/**
 * Builds the lanes: one per machine with steps (or per machine before there is a plan), one for rack-wide steps, one
 * per unknown machine and one for the boot server. Failed lanes come first, then active ones, and finished ones last;
 * ties keep rack file order. `now` is Unix time in milliseconds.
 */
export function lanesOf(view: RunView, now: Millis): readonly Lane[] {
  const stepsOf = Map.groupBy(view.steps, ({ machine }) => machine);
  const machines = new Map(view.machines.map((machine) => [machine.name, machine]));
  for (const name of stepsOf.keys())
    if (name !== undefined && !machines.has(name)) machines.set(name, { name, role: '' });
  const isPlanned = view.plan !== undefined;
  const estimates = estimatesOf(view.plan?.steps ?? []);
  const common = stepsOf.get(undefined) ?? [];
  const lanes = [
    ...(common.length === 0 ? [] : [laneOfSteps(view.rack, common, estimates, now)]),
    ...[...machines.values()].flatMap((machine) => {
      const steps = stepsOf.get(machine.name) ?? [];
      if (steps.length === 0) return isPlanned ? [] : [laneOfMachine(machine, view, now)];
      const lane = laneOfSteps(machine.name, steps, estimates, now);
      return [{ ...lane, machine: machine.name, state: stateWith(lane, stateOf(machine, { steps, plan: view.plan })) }];
    }),
    ...view.strangers.map(laneOfUnknownMachine),
    ...laneOfBoots(view),
  ];
  return lanes.toSorted((one, other) => rankOf(one) - rankOf(other));
}

const estimatesOf = memoizeByObject(
  (steps: PlanView['steps']) => new Map(steps.map(({ id, estimatedMinutes = 0 }) => [id, estimatedMinutes])),
);

function rankOf({ state, active, done }: Lane): number {
  if (state === machineStates.failed) return 0;
  if (active !== undefined) return 1;
  if (state.tone === 'bad') return 2;
  if (done === undefined) return state.tone === 'quiet' ? 4 : 3;
  return done.count === done.of ? 5 : 4;
}

const order: readonly StepStatus[] = ['failed', 'running', 'waiting', 'held', 'planned'];
const statesOfSteps = {
  failed: machineStates.failed,
  running: machineStates.working,
  waiting: machineStates.working,
  held: machineStates.held,
  planned: machineStates.pending,
  done: machineStates.ready,
} as const satisfies Record<StepStatus, MachineState>;

function laneOfSteps(
  name: string,
  steps: readonly StepView[],
  estimates: ReadonlyMap<string, number>,
  now: Millis,
): Lane {
  const found = order.map((status) => steps.find((step) => step.status === status));
  const step = found.find((one) => one !== undefined);
  const count = steps.filter(({ status }) => status === 'done').length;
  const left = steps.reduce((sum, one) => sum + leftOf(one, minutes(estimates.get(one.id) ?? 0), now), 0);
  return {
    name,
    state: statesOfSteps[step?.status ?? 'done'],
    done: { count, of: steps.length },
    does: step === undefined ? 'done' : `${step.status === 'planned' ? 'next: ' : ''}${step.title}`,
    ...(step !== undefined && isActive(step) ? { active: step } : {}),
    ...(left === 0 ? {} : { left: millis(left) }),
    why: step?.fault?.title ?? step?.reason ?? '',
    ...(step?.fault === undefined ? {} : { fault: step.fault }),
  };
}

function leftOf(step: StepView, estimate: Millis, now: Millis): number {
  const { status } = step;
  if (status === 'done' || status === 'failed' || status === 'held') return 0;
  return Math.max(0, estimate - (now - (stepStartTime(step) ?? now)));
}

/** Shows the machine's state if it is notable, and otherwise that of its step, such as pending or working. */
function stateWith({ state: ofStep }: Lane, ofMachine: MachineState): MachineState {
  const isIdle = ofMachine === machineStates['not seen'] || ofMachine === machineStates.running;
  return isIdle ? ofStep : ofMachine;
}

/** The lane of a machine without steps shows its boot progress, or why the boot has stalled. */
function laneOfMachine(machine: MachineView, view: RunView, now: Millis): Lane {
  const { name, boot, address = '' } = machine;
  const state = stateOf(machine, { steps: [], plan: view.plan });
  const timeline = boot === undefined ? undefined : view.boots.get(boot.mac);
  const stall = timeline === undefined ? undefined : explainStall(timeline, now);
  const booted = boot === undefined ? address : `${boot.firmware}: ${boot.decision}`;
  return {
    name,
    machine: name,
    state,
    does: state.word,
    why: stall?.cause ?? timeline?.moments.at(-1)?.says ?? booted,
  };
}

const laneOfUnknownMachine = ({ mac, address, firmware, reason, isFound }: UnknownMachineView): Lane => {
  const who = [address, isFound ? undefined : firmware].filter((part) => part !== undefined).join(' ');
  return {
    name: mac,
    stranger: mac,
    state: isFound ? { ...machineStates.maintenance, tone: 'good' } : machineStates.held,
    does: isFound ? 'found' : 'held',
    why: who === '' ? reason : `${who}: ${reason}`,
  };
};

function laneOfBoots({ listening, transfer, drops, outcome }: RunView): readonly Lane[] {
  if (listening === undefined || outcome !== undefined) return [];
  const dropped = drops.values().reduce((sum, number) => sum + number, 0);
  const last =
    transfer === undefined
      ? 'no files served yet'
      : `last ${transfer.file} to ${transfer.address}, ${renderBytes(transfer.bytes)}${transfer.complete ? '' : ' (aborted)'}`;
  return [
    {
      name: listening.interface,
      state: machineStates.running,
      does: 'serving boots',
      why: `at ${listening.address}; ${dropped === 0 ? last : `${last}; ${plural(dropped, 'packet')} dropped`}`,
    },
  ];
}
