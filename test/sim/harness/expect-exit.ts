import { expect } from 'vitest';
import type { StampedEvent } from '../../../core/event.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { CommandRun } from './start-test-rack.ts';

const shownEventCount = 12;

/**
 * Asserts the exit code or signal of a run, and its fault code if one is given. The failure message includes the last
 * events, because an exit code alone explains nothing in a CI log.
 */
export function expectExit(run: CommandRun, end: ExitCode | 'SIGKILL', fault?: string): void {
  const faultCodes = faultsOf(run).map(({ code }) => code);
  const isSilent = end !== 0 || run.err === '';
  const ended = { end: run.signal ?? run.exitCode, isSilent, fault: fault === undefined ? undefined : faultCodes[0] };
  expect(ended, describeRun(run)).toEqual({ end, isSilent: true, fault });
}

/** The faults that a run reported, step faults first. */
export const faultsOf = ({ events }: CommandRun) =>
  events.flatMap((event) =>
    (event.type === 'step.failed' || event.type === 'run.finished') && event.fault !== undefined ? [event.fault] : [],
  );

/** Describes how a run ended, for assertion messages. */
export function describeRun(run: CommandRun): string {
  const faults = faultsOf(run).map(({ code, title, state }) => `${code}: ${title} ${state}`);
  return [
    `the run ended with ${run.signal ?? `exit ${run.exitCode}`}`,
    ...(faults.length === 0 ? ['no fault was reported'] : faults),
    `the last of ${run.events.length} events:`,
    ...run.events.slice(-shownEventCount).map(renderEvent),
    run.err === '' ? 'nothing on stderr' : `stderr: ${run.err}`,
  ].join('\n  ');
}

function renderEvent({ at, type, ...more }: StampedEvent): string {
  const text = JSON.stringify(more);
  return `${at} ${type} ${text.length > 300 ? `${text.slice(0, 300)}…` : text}`;
}

/** Asserts that a run succeeded without starting a step. */
export function expectNoChanges(run: CommandRun): void {
  expectExit(run, 0);
  expect(run.events.filter(({ type }) => type === 'step.started')).toEqual([]);
}
