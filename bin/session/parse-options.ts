import { InvalidArgumentError, Option } from 'commander';
import { gateIdOf } from '../../core/plan/gate-names.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';

/** A gate ID and the operator's reason for overriding it. */
export type GateReason = readonly [gate: string, reason: string];

/** Collects the values of a repeatable option. */
export const collect = (value: string, values: readonly string[] = []): readonly string[] => [...values, value];

export function parseMinutes(text: string): Millis {
  const count = Number(text);
  if (!Number.isFinite(count) || count <= 0) throw new InvalidArgumentError('must be a positive number of minutes');
  return minutes(count);
}

/** Parses a non-empty reason, which is recorded in the journal. */
export function parseReason(text: string): string {
  if (text.trim() === '') throw new InvalidArgumentError('must be a non-empty reason');
  return text.trim();
}

/** Collects repeated `GATE=REASON` options. */
export function collectGate(text: string, given: readonly GateReason[] = []): readonly GateReason[] {
  const [, gate = '', reason = ''] = /^([^=]*)=([^]*)$/.exec(text) ?? [];
  if (gate === '' || reason.trim() === '') throw new InvalidArgumentError('must be GATE=REASON');
  return [...given, [gateIdOf(gate), reason.trim()]];
}

/** Collects repeated `KEY=VALUE` options. The value may contain `=`. */
export function collectValue(
  text: string,
  given: ReadonlyMap<string, string> = new Map(),
): ReadonlyMap<string, string> {
  const at = text.indexOf('=');
  if (at < 1) throw new InvalidArgumentError('must be KEY=VALUE');
  return new Map([...given, [text.slice(0, at), text.slice(at + 1)]]);
}

export function parseCount(text: string): number {
  const count = Number(text);
  if (!Number.isInteger(count) || count < 1) throw new InvalidArgumentError('must be a positive integer');
  return count;
}

const listOutputs = ['table', 'wide', 'json', 'yaml', 'name'] as const;
export type ListOutput = (typeof listOutputs)[number];

/** The `--output` option shared by all list commands. */
export const listOutput = (): Option =>
  new Option('-o, --output <format>', 'output format').choices(listOutputs).default('table');
