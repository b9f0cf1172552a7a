import { defineFault, faultFrom } from '../../../core/fault.ts';
import type { Gate } from '../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type Millis, minutes, seconds } from '../../../core/values/millis.ts';
import { settingsStepId } from '../../../rack/memory/machine-past.ts';
import { handOver } from '../../disruption/forfeit-leadership.ts';
import { readConfig } from '../../status/drift/read-running.ts';
import { isSameConfig, lookAtSettings, type SettingsLook, settingsIn } from './look-at-settings.ts';
import { reasonToRevert } from './prove-reach.ts';
import type { SettingsDeps } from './settings-site.ts';

const reverted = defineFault<{ name: string; why: string; isBack: boolean }>('agent/settings-reverted', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, why }) => `${name} would be lost with its new settings: ${why}`,
  state: ({ name, isBack }) =>
    isBack
      ? `${name} has taken the old ones back by itself, and answers with them. Machines that come after it were not touched.`
      : `They were not confirmed, and ${name} should have taken the old ones back by itself; but it does not answer yet. Machines that come after it were not touched.`,
  remedy: ({ name, isBack }) =>
    isBack
      ? 'Correct the rack file: rackwright diff names what it changes.'
      : `Power ${name} off and on: it starts with the old ones. Then correct the rack file.`,
});

/** Talos takes a trial back after this time, unless it is confirmed. */
const tryFor: Millis = minutes(2);
/** A change of the network is in effect a while after Talos has answered: what is reached before is the old one. */
const settleFor: Millis = seconds(10);
/** Nothing is confirmed so late that Talos could take it back meanwhile. */
const proveWithin: Millis = seconds(90);
const lookEvery: Millis = seconds(2);
/** For a machine to stop answering after it was told to boot. */
const leaveWithin: Millis = minutes(5);

export interface SettingsToBring extends SettingsLook {
  /** It runs them, and would take them back. */
  readonly isOnTrial: boolean;
  /** For the gate of boot entries: no new system was written. */
  readonly isWritten: false;
}

/**
 * A machine has the settings of the rack file, and keeps them. What it takes on while it runs is tried first: Talos takes it back by
 * itself, unless the machine is still reached from all sides and we confirm it. For the rest it boots. Both may be done again.
 */
export function bringSettings(
  entry: MachineSpec,
  deps: SettingsDeps,
  { after, gates }: { readonly after: readonly string[]; readonly gates: readonly Gate<SettingsToBring>[] },
): Step {
  const { name } = entry;
  return defineStep<SettingsToBring>({
    id: settingsStepId(name),
    title: `${name} has the settings of the rack file`,
    machine: name,
    after,
    timeout: minutes(30),
    gates,
    async check({ uncertain, memory }, signal) {
      const look = await lookAtSettings(entry, deps, signal);
      if (typeof look === 'string') return blocked(look);
      const { observation, config, kept } = look;
      const { bootMark } = observation;
      const settings = settingsIn(look.differences);
      // After a boot a machine runs what it has kept.
      const isKept =
        !uncertain || (kept === undefined ? memory?.['bootMark'] !== bootMark : isSameConfig(kept, config, deps));
      if (settings.length === 0 && isKept) return done;
      const isOnTrial = settings.length === 0;
      const reason = isOnTrial ? 'tries its new settings' : `lacks ${settings.map(({ what }) => what).join(', ')}`;
      return todo(reason, { found: { ...look, isOnTrial, isWritten: false }, memory: { bootMark } });
    },
    async apply(found, signal) {
      const { wanted, config, differences, isOnTrial } = found;
      if (!isOnTrial) await deps.keepConfig(name, { config: wanted, running: config });
      const isLate = settingsIn(differences).some(({ takes }) => takes === 'reboot');
      if (isLate) await boot(entry, found, deps, signal);
      else await tryOut(entry, found, deps, signal);
    },
  });
}

async function tryOut(
  entry: MachineSpec,
  found: SettingsToBring,
  deps: SettingsDeps,
  signal: AbortSignal,
): Promise<void> {
  const { clock, reach } = deps;
  const wanted = found.isOnTrial ? found.config : found.wanted;
  const begun = clock.monotonic();
  // Talos may take what runs now for what it goes back to: what is tried already is not tried again.
  if (!found.isOnTrial)
    await reach(found.observation, (client) =>
      client.applyConfiguration({ config: wanted, mode: 'TRY', tryFor }, { signal }),
    ).catch((thrown: unknown) => {
      // A config that cuts the machine off cuts off its answer, too.
      if (faultFrom(thrown).kind !== 'environment') throw thrown;
    });
  await clock.sleep(settleFor, signal);
  for (;;) {
    const why = await reasonToRevert(entry, wanted, deps, signal).catch((thrown: unknown) => faultFrom(thrown).message);
    if (clock.monotonic() - begun >= proveWithin) {
      const isBack = await waitForReturn(entry, found, deps, signal);
      throw reverted({ name: entry.name, why: why ?? 'it took too long to reach it', isBack });
    }
    if (why === undefined) break;
    await clock.sleep(lookEvery, signal);
  }
  await reach(entry, (client) => client.applyConfiguration({ config: wanted, mode: 'NO_REBOOT' }, { signal }));
}

/** Whether the machine runs again what it ran before; it is given the time of a trial for that. */
async function waitForReturn(
  entry: MachineSpec,
  { config, isOnTrial }: SettingsToBring,
  deps: SettingsDeps,
  signal: AbortSignal,
): Promise<boolean> {
  const { clock, reach, find } = deps;
  const begun = clock.monotonic();
  const isBack = async () => {
    const now = await reach(await find(entry, signal), (client) => readConfig(client, { signal }));
    // Who goes on with an earlier trial does not know what was before it.
    return now !== undefined && isSameConfig(now, config, deps) !== isOnTrial;
  };
  while (!signal.aborted && clock.monotonic() - begun < tryFor) {
    if (await isBack().catch(() => false)) return true;
    await clock.sleep(lookEvery, signal);
  }
  return false;
}

async function boot(
  entry: MachineSpec,
  { observation, wanted }: SettingsToBring,
  { clock, reach, find }: SettingsDeps,
  signal: AbortSignal,
): Promise<void> {
  await reach(observation, async (client) => {
    await client.applyConfiguration({ config: wanted, mode: 'STAGED' }, { signal });
    if (entry.role === 'controlplane') await handOver(client, signal);
    await client.reboot('DEFAULT', { signal });
  });
  // The next look is to see the next boot, and not this one once more.
  const told = clock.monotonic();
  const isThere = () =>
    find(entry, signal).then(
      ({ stage, bootMark }) => stage === 'running' && bootMark === observation.bootMark,
      () => false,
    );
  while (!signal.aborted && clock.monotonic() - told < leaveWithin && (await isThere()))
    await clock.sleep(lookEvery, signal);
}
