import { defineFault, type Fault } from '../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import type { Difference } from '../../status/drift/difference.ts';
import type { ConfigPolicy } from '../upgrade-policy.ts';
import { configDifferences } from './inspect-config.ts';

const immutableChanged = defineFault<{ name: string; what: readonly string[] }>('agent/settings-for-life', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, what }) => `The rack file changes immutable fields of ${name}: ${what.join('; ')}`,
  state: ({ name }) => `${name} was not changed.`,
  remedy: ({ name }) =>
    `Restore the previous values, or reinstall ${name} (rackwright reset, then rackwright node add). Use --machine to continue with the other machines.`,
});

const needsUpgrade = defineFault<{ name: string; what: readonly string[] }>('agent/settings-too-new', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, what }) =>
    `The Talos version on ${name} does not support all of the new machine config: ${what.join(', ')}`,
  state: ({ name }) => `${name} was not changed.`,
  remedy: () => 'Upgrade Talos first: rackwright upgrade --only os.',
});

const editedManually = defineFault<{ name: string; what: readonly string[] }>('agent/settings-edited', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, what }) =>
    `The rack file would overwrite values on ${name} that Rackwright did not apply: ${what.join(', ')}`,
  state: ({ name }) => `${name} was not changed.`,
  remedy: () =>
    'Copy the values to keep into the rack file (patches), or overwrite them with --overwrite-edits REASON. Run rackwright diff to compare.',
});

/** Without a record of the last applied config, a difference may be a manual edit. */
const isManualEdit = ({ changedBy }: Difference): boolean => changedBy !== 'rack-file';

/** Returns the fault that prevents applying these changes to a machine, or `undefined` if there is none. */
export function validateChanges(
  name: string,
  differences: readonly Difference[],
  { overwriteBecause }: Pick<ConfigPolicy, 'overwriteBecause'>,
): Fault | undefined {
  const settings = configDifferences(differences);
  const where = (isOne: (difference: Difference) => boolean) => settings.filter(isOne).map(({ what }) => what);
  const immutable = differences.filter(({ takes }) => takes === 'install');
  if (immutable.length > 0 && settings.length > 0)
    return immutableChanged({ name, what: immutable.map(({ what, because = '' }) => `${what} (${because})`) });
  const tooNew = where(({ takes }) => takes === 'upgrade');
  if (tooNew.length > 0) return needsUpgrade({ name, what: tooNew });
  const edited = where(isManualEdit);
  return edited.length > 0 && overwriteBecause === undefined ? editedManually({ name, what: edited }) : undefined;
}

/** Requires a reason before values that were edited outside Rackwright are overwritten. */
export const manualEditsGate = (
  name: string,
  policy: Pick<ConfigPolicy, 'overwriteBecause'>,
): Gate<{ readonly differences: readonly Difference[] }> => ({
  id: 'edits',
  title: 'The rack file overwrites no manual edits of the machine config',
  async check({ differences }) {
    const refusal = validateChanges(name, differences, policy);
    if (refusal !== undefined) return stop(refusal);
    const edited = configDifferences(differences).filter(isManualEdit);
    if (edited.length === 0 || policy.overwriteBecause === undefined) return pass;
    const message = `not applied by Rackwright: ${edited.map(({ what }) => what).join(', ')}`;
    return { kind: 'pass', overridden: [{ check: 'edits', says: message, reason: policy.overwriteBecause }] };
  },
});
