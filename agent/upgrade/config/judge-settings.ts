import { defineFault, type Fault } from '../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import type { Difference } from '../../status/drift/difference.ts';
import type { SettingsPolicy } from '../upgrade-policy.ts';
import { settingsIn } from './look-at-settings.ts';

const needsInstall = defineFault<{ name: string; what: readonly string[] }>('agent/settings-for-life', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, what }) => `${name} cannot take on the rack file while it runs: ${what.join('; ')}`,
  state: ({ name }) => `${name} was not changed.`,
  remedy: ({ name }) =>
    `Put the old values back; or take ${name} out and add it again (rackwright reset, rackwright node add). Others go on with --machine.`,
});

const needsUpgrade = defineFault<{ name: string; what: readonly string[] }>('agent/settings-too-new', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, what }) => `The Talos of ${name} does not know all of its new settings: ${what.join(', ')}`,
  state: ({ name }) => `${name} was not changed.`,
  remedy: () => 'Bring the new Talos first: rackwright upgrade --only os.',
});

const changedElsewhere = defineFault<{ name: string; what: readonly string[] }>('agent/settings-edited', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, what }) =>
    `${name} has settings that Rackwright did not send, and the rack file would replace them: ${what.join(', ')}`,
  state: ({ name }) => `${name} was not changed.`,
  remedy: () =>
    'Take over into the rack file what is to stay (patches), or replace it with --overwrite-edits REASON. rackwright diff shows both.',
});

/** Where nobody remembers what was sent, somebody may have changed it. */
const isFromElsewhere = ({ changedBy }: Difference): boolean => changedBy !== 'rack-file';

/** Why a machine may not take on its settings; `undefined` when it may. */
export function refusalOf(
  name: string,
  differences: readonly Difference[],
  { overwriteBecause }: Pick<SettingsPolicy, 'overwriteBecause'>,
): Fault | undefined {
  const settings = settingsIn(differences);
  const where = (isOne: (difference: Difference) => boolean) => settings.filter(isOne).map(({ what }) => what);
  const forLife = differences.filter(({ takes }) => takes === 'install');
  if (forLife.length > 0 && settings.length > 0)
    return needsInstall({ name, what: forLife.map(({ what, because = '' }) => `${what}, for ${because}`) });
  const tooNew = where(({ takes }) => takes === 'upgrade');
  if (tooNew.length > 0) return needsUpgrade({ name, what: tooNew });
  const edited = where(isFromElsewhere);
  return edited.length > 0 && overwriteBecause === undefined ? changedElsewhere({ name, what: edited }) : undefined;
}

/** Nothing that somebody has changed on a machine is replaced without a reason. */
export const editsGate = (
  name: string,
  policy: Pick<SettingsPolicy, 'overwriteBecause'>,
): Gate<{ readonly differences: readonly Difference[] }> => ({
  id: 'edits',
  title: 'Nobody has changed on a machine what the rack file would replace',
  async check({ differences }) {
    const refusal = refusalOf(name, differences, policy);
    if (refusal !== undefined) return stop(refusal);
    const edited = settingsIn(differences).filter(isFromElsewhere);
    if (edited.length === 0 || policy.overwriteBecause === undefined) return pass;
    const says = `not sent from here: ${edited.map(({ what }) => what).join(', ')}`;
    return { kind: 'pass', overridden: [{ check: 'edits', says, reason: policy.overwriteBecause }] };
  },
});
