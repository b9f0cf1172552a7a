import type { StampedEvent } from '../../core/event.ts';
import type { FaultView } from '../../core/fault.ts';
import { renderDuration } from '../../core/values/millis.ts';
import { spanBetween } from '../../core/values/timestamp.ts';
import { renderFault } from '../reports/render-fault.ts';
import { renderPlan } from '../reports/render-plan.ts';
import { renderBytes } from '../text/render-bytes.ts';
import type { Tone } from './machine-state.ts';
import type { RunView, StepView } from './run-view.ts';
import { stepName } from './step-name.ts';

/** The text for an event: a one-word label and one or more lines. */
export interface EventLines {
  readonly word: string;
  readonly lines: readonly [string, ...string[]];
  readonly tone?: Tone;
  /** The event reports a fault, which goes to stderr in plain mode. */
  readonly isFault?: true;
  /** The TUI shows this in its live area, so it is left out of the scrollback. */
  readonly isPassing?: true;
}

/** Maximum number of distinct drop reasons that are printed. Further ones are only counted. */
const maxDropReasons = 20;

/** Maximum number of unknown machines that are printed: MAC addresses are easy to spoof, and terminals are slow. */
const maxUnknownMachines = 64;

/**
 * Describes an event, or returns `undefined` if it adds nothing new. `before` is the view before the event, so that a
 * repeated message is printed only when it changes.
 */
export function describeEvent(event: StampedEvent, before: RunView): EventLines | undefined {
  switch (event.type) {
    case 'run.started':
      return {
        word: 'run',
        lines: [`${event.command}: ${event.rack}, ${countRoles(event.machines) || 'no machines listed yet'}`],
      };
    case 'boot.listening':
      return {
        word: 'listen',
        lines: [`${event.address} on ${event.interface}: ${event.services.join(', ')}`],
        isPassing: true,
      };
    case 'boot.decided': {
      const isUnknown = event.machine === undefined;
      if (isUnknown && before.strangers.length >= maxUnknownMachines) return undefined;
      if (isUnknown && before.strangers.some(({ mac }) => mac === event.mac)) return undefined;
      const who = event.machine === undefined ? event.mac : `${event.machine} (${event.mac})`;
      return { word: 'boot', lines: [`${who} via ${event.firmware}: ${event.decision}`], isPassing: true };
    }
    case 'boot.asked':
    case 'boot.addressed':
    case 'file.probed':
    case 'file.started':
      // These appear only in summary, in the machine's row or in `rackwright boot trace`.
      return undefined;
    case 'file.served':
      if (event.bytes === 0) return undefined;
      return {
        word: 'served',
        lines: [
          event.complete
            ? `${event.file} to ${event.address} over ${event.protocol}, ${renderBytes(event.bytes)}`
            : `${event.file} to ${event.address} over ${event.protocol}, aborted after ${renderBytes(event.bytes)}`,
        ],
        isPassing: true,
      };
    case 'packet.dropped':
      if (before.drops.has(event.reason) || before.drops.size >= maxDropReasons) return undefined;
      return { word: 'dropped', lines: [`packet from ${event.from}: ${event.reason}`], isPassing: true };
    case 'lease.changed': {
      if (event.state === 'renewed') return undefined;
      const sentence = {
        given: `${event.address} to ${event.mac}`,
        released: `${event.address} released by ${event.mac}`,
        conflict: `address conflict: ${event.address} is used by a host without a lease; ${event.mac} gets another address`,
      }[event.state];
      return { word: 'lease', lines: [sentence], ...(event.state === 'conflict' ? {} : { isPassing: true }) };
    }
    case 'machine.observed': {
      const known = before.machines.find((machine) => machine.name === event.machine);
      if (known?.stage === event.stage && known.address === event.address) return undefined;
      return { word: 'seen', lines: [`${event.machine} at ${event.address}: ${event.stage}`], isPassing: true };
    }
    case 'machine.found':
      return { word: 'found', lines: [`${event.mac} at ${event.address}: ${event.about}`], tone: 'good' };
    case 'machine.held': {
      const known = before.strangers.find((unknownMachine) => unknownMachine.mac === event.mac);
      if (known?.reason === event.reason && known.address === event.address) return undefined;
      if (known === undefined && before.strangers.length >= maxUnknownMachines) return undefined;
      const who = event.address === undefined ? event.mac : `${event.mac} at ${event.address}`;
      return { word: 'held', lines: [`${who}: ${event.reason}`], tone: 'bad' };
    }
    case 'check.finished': {
      // Passed and unknown checks are summarized in the plan.
      if (event.status !== 'fail') return undefined;
      const who = event.machine === undefined ? event.check : `${event.machine}: ${event.check}`;
      if (event.override !== undefined)
        return {
          word: 'override',
          lines: [`${who}: ${event.says}`, `override reason: ${event.override}`],
          tone: 'loud',
        };
      return {
        word: 'check',
        lines: [`${who}: ${event.says}`, ...(event.hint === undefined ? [] : [event.hint])],
        tone: 'bad',
      };
    }
    case 'trouble.found':
      return { word: 'found', lines: [`${event.says}.`, ...event.evidence], tone: 'loud' };
    case 'status.changed': {
      const { severity, says, next, isOver } = event;
      if (isOver) return { word: 'resolved', lines: [says], tone: 'good' };
      return { word: severity, lines: [says, ...(next === undefined ? [] : [`next  ${next}`])], tone: 'bad' };
    }
    case 'backup.found':
      return { word: 'backup', lines: [`latest backup taken at ${event.takenAt}: ${event.path}`], isPassing: true };
    case 'plan.doubted':
    case 'machine.claimed':
      return { word: 'warning', lines: [event.reason], tone: 'loud' };
    case 'plan.progress':
      return { word: 'plan', lines: [`checked ${event.done} of ${event.total} steps`] };
    case 'plan.proposed':
      // An empty plan is reported by the run's outcome.
      if (event.plan.steps.length === 0) return undefined;
      return { word: 'plan', lines: ['proposed plan:', ...renderPlan(event.plan).split('\n')] };
    case 'plan.approved':
      return { word: 'approved', lines: [`plan ${event.plan.slice(0, 12)}`] };
    case 'step.started':
      return { word: 'start', lines: [stepName(event)], isPassing: true };
    case 'step.waiting': {
      if (stepIn(before, event.step)?.reason === event.reason) return undefined;
      return { word: 'wait', lines: [`${stepName(event)}: ${event.reason}`], isPassing: true };
    }
    case 'step.done': {
      const span = renderDuration(spanBetween(stepIn(before, event.step)?.since, event.at));
      return {
        word: 'done',
        lines: [`${stepName(event)} (${event.alreadyDone ? 'no change needed' : span})`],
        tone: 'good',
      };
    }
    case 'step.failed': {
      const [title, ...rest] = renderFault(event.fault);
      const isNamed = title.includes(event.title);
      const line = isNamed ? stepName({ ...event, title }) : `${stepName(event)}: ${title}`;
      return { word: 'failed', lines: [line, ...rest], tone: 'bad', isFault: true };
    }
    case 'step.held':
      return {
        word: 'held',
        lines: [`${stepName(event)}: not started because it depends on ${event.because}`],
        tone: 'bad',
      };
    case 'order.given':
      return { word: event.order, lines: [describeControlRequest(event)], tone: 'loud' };
    case 'download.started':
      return { word: 'download', lines: [event.what] };
    case 'file.written':
      return { word: 'written', lines: [`${event.what}: ${event.path}`] };
    case 'run.interrupted':
      return { word: 'stopping', lines: [interruption(event.inFlight)], tone: 'loud' };
    case 'run.finished': {
      const end = `${event.outcome} (exit code ${event.exitCode})`;
      const next = event.next === undefined ? [] : [`next  ${event.next}`];
      const tone = event.exitCode === 0 ? 'good' : 'bad';
      const faultText = event.fault === undefined || wasReported(event.fault, before) ? [] : renderFault(event.fault);
      // Exit code 2 means that changes are pending, which is not a failure.
      const isFault = event.exitCode !== 0 && event.exitCode !== 2;
      return {
        word: isFault ? 'ended' : 'finished',
        lines: [end, ...faultText, ...next],
        tone,
        ...(isFault ? { isFault } : {}),
      };
    }
  }
}

function describeControlRequest({
  order,
  machine = '',
  reason = '',
}: Extract<StampedEvent, { type: 'order.given' }>): string {
  switch (order) {
    case 'pause':
      return `operations paused; machines in progress will finish: ${reason}`;
    case 'resume':
      return 'operations resumed';
    case 'abort':
      return 'abort requested from another terminal';
    case 'lock':
      return `${machine} locked: ${reason}`;
    case 'unlock':
      return `${machine} unlocked`;
  }
}

const interruption = (inFlight: readonly string[]): string =>
  inFlight.length === 0
    ? 'no steps in progress; no new steps will start'
    : `no new steps will start; waiting for ${inFlight.join(', ')}`;

const stepIn = (view: RunView, id: string): StepView | undefined => view.steps.find((step) => step.id === id);

const wasReported = (fault: FaultView, { steps }: RunView): boolean =>
  steps.some((step) => step.fault?.code === fault.code && step.fault.title === fault.title);

function countRoles(machines: readonly { readonly role: string }[]): string {
  const roles = [...new Set(machines.map((machine) => machine.role))];
  return roles.map((role) => `${machines.filter((machine) => machine.role === role).length} ${role}`).join(' and ');
}
