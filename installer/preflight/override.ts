import type { RackFile } from '../../rack/file/parse-rack-file.ts';
import { catalog } from './catalog.ts';
import { overrideRefused } from './check-faults.ts';
import { rackChecks } from './rack-checks.ts';

/** The operator's reason for continuing although a preflight check fails. */
export interface Override {
  readonly check: string;
  /** If absent, the override applies to all machines. */
  readonly machine?: string;
  readonly reason: string;
}

/** Parses `CHECK=REASON` or `CHECK@MACHINE=REASON` for the machines of a rack. Fault `installer/override-refused`. */
export function parseOverride(text: string, machines: readonly string[]): Override {
  const [, check = '', machine, reason = ''] = /^([^@=]*)(?:@([^=]*))?=?([^]*)$/.exec(text) ?? [];
  return ensureOverride({ check, ...(machine === undefined ? {} : { machine }), reason }, machines, text);
}

/** Parses every `--override` argument. Fault `installer/override-refused`. */
export const parseOverrides = ({
  overrides,
  rackFile,
}: {
  readonly overrides: readonly string[];
  readonly rackFile: RackFile;
}): readonly Override[] => {
  const names = rackFile.spec.machines.map(({ name }) => name);
  return overrides.map((text) => parseOverride(text, names));
};

/** Validates an override from the command line or a plan file. Fault `installer/override-refused`. */
export function ensureOverride(
  { check, machine, reason }: Override,
  machines: readonly string[],
  text = `${check}${machine === undefined ? '' : `@${machine}`}=${reason}`,
): Override {
  const refuse = (why: string, allowed: string) => overrideRefused({ text, why, allowed });
  const row = catalog.get(check);
  if (row === undefined)
    throw refuse(
      `unknown check ${check === '' ? '(empty name)' : check}`,
      `Valid checks: ${[...catalog.values()]
        .filter((one) => one.isFinal !== true)
        .map(({ id }) => id)
        .join(', ')}.`,
    );
  if (row.isFinal === true)
    throw refuse(
      `${check} protects against permanent data loss and cannot be overridden`,
      'Fix the problem that it reports.',
    );
  if (reason.trim() === '')
    throw refuse(
      'no reason given',
      `Give a reason, for example --override ${check}='lab machine, no data'. It is recorded in the journal.`,
    );
  if (machine !== undefined && rackChecks.some(({ id }) => id === check))
    throw refuse(`${check} applies to the whole rack`, `Remove @${machine}.`);
  if (machine !== undefined && !machines.includes(machine))
    throw refuse(`the rack file has no machine ${machine}`, `Valid machines: ${machines.join(', ')}.`);
  return { check, ...(machine === undefined ? {} : { machine }), reason: reason.trim() };
}
