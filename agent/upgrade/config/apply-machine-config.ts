import { defineFault, faultFrom } from '../../../core/fault.ts';
import type { Gate } from '../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type Millis, minutes, seconds } from '../../../core/values/millis.ts';
import { scaleTimeout } from '../../../core/values/timeout-scale.ts';
import { settingsStepId } from '../../../rack/memory/machine-history.ts';
import { forfeitEtcdLeadership } from '../../disruption/forfeit-leadership.ts';
import { readConfig } from '../../status/drift/read-config.ts';
import type { ConfigDeps } from './config-deps.ts';
import { type ConfigState, configDifferences, inspectConfig, isSameConfig } from './inspect-config.ts';
import { reasonToRevert } from './verify-connectivity.ts';

const reverted = defineFault<{ name: string; why: string; isBack: boolean }>('agent/settings-reverted', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, why }) => `The new machine config makes ${name} unreachable: ${why}`,
  state: ({ name, isBack }) =>
    isBack
      ? `${name} reverted to its previous config and is reachable. The remaining machines were not changed.`
      : `The new config was not confirmed, so ${name} should have reverted to the previous one, but it is still unreachable. The remaining machines were not changed.`,
  remedy: ({ name, isBack }) =>
    isBack
      ? 'Correct the rack file. Run rackwright diff to see what it changes.'
      : `Power-cycle ${name}; it will boot with the previous config. Then correct the rack file.`,
});

/** Talos reverts a config applied in try mode after this time, unless it is confirmed. */
const tryFor: Millis = minutes(2);
/** A network change takes effect some time after Talos responds. An earlier probe would test the old network config. */
const networkSettleTime: Millis = seconds(10);
/** The deadline for confirming, early enough that Talos cannot revert in the meantime. */
const confirmDeadline: Millis = seconds(90);
const pollInterval: Millis = seconds(2);
/** How long a machine may keep responding after a reboot request. */
const shutdownTimeout: Millis = minutes(5);

export interface ConfigToApply extends ConfigState {
  /** The machine runs the new config in try mode and would revert it. */
  readonly isOnTrial: boolean;
  /** For the boot entry gate: no new image was written. */
  readonly isWritten: false;
}

/**
 * Applies and persists the rack file's machine config. Changes that need no reboot are applied in try mode first: Talos
 * reverts them unless the machine stays reachable from all sides and the change is confirmed. Other changes are staged,
 * and the machine is rebooted. Both paths are idempotent.
 */
export function applyMachineConfig(
  entry: MachineSpec,
  deps: ConfigDeps,
  { after, gates }: { readonly after: readonly string[]; readonly gates: readonly Gate<ConfigToApply>[] },
): Step {
  const { name } = entry;
  return defineStep<ConfigToApply>({
    id: settingsStepId(name),
    title: `Apply machine config to ${name}`,
    machine: name,
    after,
    timeout: minutes(30),
    gates,
    async check({ uncertain, memory }, signal) {
      const state = await inspectConfig(entry, deps, signal);
      if (typeof state === 'string') return blocked(state);
      const { observation, config, kept } = state;
      const { bootMark } = observation;
      const settings = configDifferences(state.differences);
      // After a reboot, the running config is the persisted one.
      const isPersisted =
        !uncertain || (kept === undefined ? memory?.['bootMark'] !== bootMark : isSameConfig(kept, config, deps));
      if (settings.length === 0 && isPersisted) return done;
      const isOnTrial = settings.length === 0;
      const reason = isOnTrial
        ? 'new config is in try mode'
        : `differs in ${settings.map(({ what }) => what).join(', ')}`;
      return todo(reason, { found: { ...state, isOnTrial, isWritten: false }, memory: { bootMark } });
    },
    async apply(found, signal) {
      const { wanted, config, differences, isOnTrial } = found;
      if (!isOnTrial) await deps.recordConfig(name, { config: wanted, running: config });
      const needsReboot = configDifferences(differences).some(({ takes }) => takes === 'reboot');
      if (needsReboot) await stageAndReboot(entry, found, deps, signal);
      else await applyInTryMode(entry, found, deps, signal);
    },
  });
}

async function applyInTryMode(
  entry: MachineSpec,
  found: ConfigToApply,
  deps: ConfigDeps,
  signal: AbortSignal,
): Promise<void> {
  const { clock, reach } = deps;
  const wanted = found.isOnTrial ? found.config : found.wanted;
  const startedAt = clock.monotonic();
  // Do not repeat an open try: Talos could take the config being tried as the one to revert to.
  if (!found.isOnTrial)
    await reach(found.observation, (client) =>
      client.applyConfiguration({ config: wanted, mode: 'TRY', tryFor }, { signal }),
    ).catch((thrown: unknown) => {
      // A config that disconnects the machine also cuts off the response.
      if (faultFrom(thrown).kind !== 'environment') throw thrown;
    });
  await clock.sleep(networkSettleTime, signal);
  for (;;) {
    const why = await reasonToRevert(entry, wanted, deps, signal).catch((thrown: unknown) => faultFrom(thrown).message);
    if (clock.monotonic() - startedAt >= confirmDeadline) {
      const isBack = await waitForRevert(entry, found, deps, signal);
      throw reverted({ name: entry.name, why: why ?? 'verifying connectivity took too long', isBack });
    }
    if (why === undefined) break;
    await clock.sleep(pollInterval, signal);
  }
  await reach(entry, (client) => client.applyConfiguration({ config: wanted, mode: 'NO_REBOOT' }, { signal }));
}

/** Waits, for at most the try timeout, until the machine runs its previous config again. Returns whether it does. */
async function waitForRevert(
  entry: MachineSpec,
  { config, isOnTrial }: ConfigToApply,
  deps: ConfigDeps,
  signal: AbortSignal,
): Promise<boolean> {
  const { clock, reach, find } = deps;
  const startedAt = clock.monotonic();
  const isBack = async () => {
    const now = await reach(await find(entry, signal), (client) => readConfig(client, { signal }));
    // When resuming an earlier try, the previous config is unknown, so any other config counts as reverted.
    return now !== undefined && isSameConfig(now, config, deps) !== isOnTrial;
  };
  while (!signal.aborted && clock.monotonic() - startedAt < tryFor) {
    if (await isBack().catch(() => false)) return true;
    await clock.sleep(pollInterval, signal);
  }
  return false;
}

async function stageAndReboot(
  entry: MachineSpec,
  { observation, wanted }: ConfigToApply,
  { clock, reach, find }: ConfigDeps,
  signal: AbortSignal,
): Promise<void> {
  await reach(observation, async (client) => {
    await client.applyConfiguration({ config: wanted, mode: 'STAGED' }, { signal });
    if (entry.role === 'controlplane') await forfeitEtcdLeadership(client, signal);
    await client.reboot('DEFAULT', { signal });
  });
  // Wait for the machine to go down, so that the next check sees the new boot.
  const requestedAt = clock.monotonic();
  const isStillUp = () =>
    find(entry, signal).then(
      ({ stage, bootMark }) => stage === 'running' && bootMark === observation.bootMark,
      () => false,
    );
  while (!signal.aborted && clock.monotonic() - requestedAt < scaleTimeout(shutdownTimeout) && (await isStillUp()))
    await clock.sleep(pollInterval, signal);
}
