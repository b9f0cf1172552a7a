import { foldBoot } from '../../core/boots/boot-timeline.ts';
import type { StampedEvent } from '../../core/event.ts';
import type { CheckResult } from '../../core/plan/check-result.ts';
import { millis } from '../../core/values/millis.ts';
import { parseTimestamp } from '../../core/values/timestamp.ts';
import { changeStep, foldPlan } from './fold-steps.ts';
import { emptyView, type MachineView, type RunView, type StepView, type UnknownMachineView } from './run-view.ts';

type EventOf<Type extends StampedEvent['type']> = Extract<StampedEvent, { type: Type }>;

/** Maximum number of unknown machines kept, because MAC addresses are easy to spoof. The oldest is dropped first. */
const maxUnknownMachines = 1024;

/** Returns the view after this event. Pure: the same events always produce the same view. */
export function foldView(view: RunView, event: StampedEvent): RunView {
  const after = foldRun(view, event);
  const boots = foldBoot(after.boots, event);
  return boots === after.boots ? after : { ...after, boots };
}

function foldRun(view: RunView, event: StampedEvent): RunView {
  switch (event.type) {
    case 'run.started':
      return {
        ...emptyView,
        command: event.command,
        rack: event.rack,
        startedAt: event.at,
        machines: event.machines,
      };
    case 'boot.listening':
      return {
        ...view,
        listening: { interface: event.interface, address: event.address, services: event.services },
      };
    case 'boot.decided':
      return foldDecision(view, event);
    case 'file.served': {
      const { address, file, protocol, bytes, complete } = event;
      // A TFTP size request or an HTTP HEAD is not a transfer.
      return bytes === 0 ? view : { ...view, transfer: { address, file, protocol, bytes, complete } };
    }
    case 'packet.dropped':
      return { ...view, drops: new Map(view.drops).set(event.reason, (view.drops.get(event.reason) ?? 0) + 1) };
    case 'boot.asked':
    case 'boot.addressed':
    case 'file.probed':
    case 'file.started':
    case 'lease.changed':
      return view;
    case 'machine.observed':
      return {
        ...changeMachine(view, event.machine, { address: event.address, stage: event.stage }),
        strangers: view.strangers.filter((unknownMachine) => unknownMachine.address !== event.address),
      };
    case 'machine.found':
      return changeUnknownMachine(view, { mac: event.mac, address: event.address, reason: event.about, isFound: true });
    case 'machine.held':
      return changeUnknownMachine(view, {
        mac: event.mac,
        reason: event.reason,
        ...(event.address === undefined ? {} : { address: event.address }),
      });
    case 'plan.proposed':
      return { ...view, plan: event.plan, steps: foldPlan(view.steps, event.plan) };
    case 'order.given': {
      const { order, reason = '' } = event;
      if (order !== 'pause' && order !== 'resume') return view;
      const { paused: _, ...rest } = view;
      return order === 'pause' ? { ...rest, paused: reason } : rest;
    }
    case 'check.finished':
      return foldCheck(view, event);
    case 'trouble.found':
    case 'status.changed':
    case 'backup.found':
    case 'plan.progress':
    case 'plan.doubted':
    case 'machine.claimed':
      return view;
    case 'plan.approved':
      return { ...view, approved: event.plan };
    case 'step.started':
      return changeStep(view, event, { status: 'running' });
    case 'step.waiting':
      return changeStep(view, event, { reason: event.reason, ...deadlineOf(event) });
    case 'step.done':
      return changeStep(view, event, { status: 'done' });
    case 'step.failed':
      return changeStep(view, event, { status: 'failed', fault: event.fault });
    case 'step.held':
      return changeStep(view, event, { status: 'held', reason: event.because });
    case 'download.started':
    case 'file.written':
      return view;
    case 'run.interrupted':
      return { ...view, interrupted: event.inFlight };
    case 'run.finished':
      return {
        ...view,
        outcome: {
          text: event.outcome,
          exitCode: event.exitCode,
          ...(event.next === undefined ? {} : { next: event.next }),
          ...(event.fault === undefined ? {} : { fault: event.fault }),
        },
      };
  }
}

function deadlineOf({ at, leftMillis }: EventOf<'step.waiting'>): Pick<StepView, 'deadline'> {
  const now = parseTimestamp(at);
  return now === undefined || leftMillis === undefined ? {} : { deadline: millis(now + leftMillis) };
}

/** Updates the failed checks. A check that passes now is removed, whatever it reported earlier. */
function foldCheck(view: RunView, { type: _, at: __, ...result }: EventOf<'check.finished'>): RunView {
  const isSame = ({ check, machine }: CheckResult) => check === result.check && machine === result.machine;
  const others = view.failedChecks.filter((one) => !isSame(one));
  if (result.status !== 'fail' && others.length === view.failedChecks.length) return view;
  return { ...view, failedChecks: result.status === 'fail' ? [...others, result] : others };
}

/** A machine whose firmware boots again is booting or held, regardless of its earlier stage. */
function foldDecision(view: RunView, event: EventOf<'boot.decided'>): RunView {
  const { mac, firmware, decision, machine } = event;
  if (machine === undefined) {
    const known = view.strangers.find((unknownMachine) => unknownMachine.mac === mac);
    return changeUnknownMachine(view, { mac, firmware, reason: known?.reason ?? decision });
  }
  return {
    ...changeMachine(view, machine, {
      stage: event.isHeld ? 'held' : 'booting',
      boot: { mac, firmware, decision },
    }),
    strangers: view.strangers.filter((unknownMachine) => unknownMachine.mac !== mac),
  };
}

function changeMachine(view: RunView, name: string, change: Partial<MachineView>): RunView {
  const isKnown = view.machines.some((machine) => machine.name === name);
  const machines = isKnown ? view.machines : [...view.machines, { name, role: '' }];
  return {
    ...view,
    machines: machines.map((machine) => (machine.name === name ? { ...machine, ...change } : machine)),
  };
}

function changeUnknownMachine(view: RunView, change: UnknownMachineView): RunView {
  const before = view.strangers.find((unknownMachine) => unknownMachine.mac === change.mac);
  if (before === undefined) return { ...view, strangers: [...view.strangers, change].slice(-maxUnknownMachines) };
  return {
    ...view,
    strangers: view.strangers.map((unknownMachine) =>
      unknownMachine === before ? { ...before, ...change } : unknownMachine,
    ),
  };
}
