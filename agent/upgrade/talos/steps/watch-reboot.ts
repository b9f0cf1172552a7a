import { defineFault, type Fault, faultFrom } from '../../../../core/fault.ts';
import type { TalosObservation } from '../../../../core/machines/machine.ts';
import type { Clock } from '../../../../core/ports.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { type Millis, minutes } from '../../../../core/values/millis.ts';
import { scaleTimeout } from '../../../../core/values/timeout-scale.ts';
import type { FindMachine } from '../../../../rack/machines/matching/find-machine.ts';
import { runsTarget, systemName, systemOf, type UpgradeTarget } from '../../../../rack/machines/upgrade-target.ts';
import { upgradeStepId } from '../../../../rack/memory/machine-history.ts';
import type { RecordFailure } from './record-failure.ts';

const fellBack = defineFault<{ name: string; runs: string; wanted: string }>('agent/fell-back', {
  kind: 'operator',
  exitCode: 7,
  title: ({ name, runs, wanted }) => `${name} rebooted for its upgrade to ${wanted} and fell back to ${runs}`,
  state: () =>
    'The new version did not come up. The upgrade is not retried automatically, because that could delete the running image. The remaining machines were not changed.',
  remedy: ({ name }) =>
    `Find the cause in the saved log and on the console, fix it, then run the same command with --retry ${upgradeStepId(name)}`,
  retry: ({ name }) => upgradeStepId(name),
});

const notBack = defineFault<{ name: string; wanted: string; last: string }>('agent/not-back', {
  kind: 'operator',
  exitCode: 7,
  title: ({ name, wanted, last }) => `${name} has not come back from its reboot into ${wanted}: ${last}`,
  state: () =>
    'Talos does not fall back after a kernel panic. The upgrade was not retried, and the remaining machines were not changed.',
  remedy: ({ name }) =>
    `Check its console. rackwright rollback ${name} --boot-menu boots the previous version through the BMC. Without a BMC, power-cycle the machine, select the other entry in the boot menu, then run rackwright rollback ${name}`,
});

const inMaintenance = defineFault<{ name: string }>('agent/came-back-empty', {
  kind: 'operator',
  exitCode: 7,
  title: ({ name }) => `${name} rebooted for its upgrade and came back in maintenance mode, without a machine config`,
  state: () => 'It is currently not part of the cluster. The remaining machines were not changed.',
  remedy: ({ name }) =>
    `Check whether it booted from its own disk (rackwright describe machine ${name}). Boot it again, then run the same command.`,
});

/** How long a machine may take to return. The firmware of a large server alone needs up to ten minutes. */
const rebootTimeout: Millis = minutes(25);

export interface WatchReboot {
  readonly entry: MachineSpec;
  readonly target: UpgradeTarget;
  readonly find: FindMachine;
  readonly clock: Pick<Clock, 'monotonic'>;
  readonly recordFailure: RecordFailure;
}

/** Whether the machine still responds but is shutting down. */
export const isShuttingDown = ({ stage }: TalosObservation): boolean => stage === 'rebooting' || stage === 'upgrading';

/**
 * Returns a finder for a machine that is rebooting into its new version. Faults: `agent/not-back` if it takes too long,
 * `agent/came-back-empty` if it returns in maintenance mode.
 */
export function findRebooting({ target, find, clock, recordFailure }: WatchReboot): FindMachine {
  let downSince: Millis | undefined;
  return async (entry, signal) => {
    const { name } = entry;
    const noteDown = async (last: string) => {
      downSince ??= clock.monotonic();
      if (clock.monotonic() - downSince < scaleTimeout(rebootTimeout)) return;
      const fault = notBack({ name, wanted: systemName(target), last });
      await recordFailure(entry, fault.message);
      throw fault;
    };
    const observation = await find(entry, signal).catch(async (thrown: unknown) => {
      if (!signal.aborted) await noteDown(faultFrom(thrown).message);
      throw thrown;
    });
    if (observation.mode === 'maintenance') throw inMaintenance({ name });
    if (isShuttingDown(observation)) await noteDown(observation.stage);
    else downSince = undefined;
    return observation;
  };
}

/** Saves the log of a machine that fell back, marks its node as failed, and returns the fault `agent/fell-back`. */
export async function recordFallback(
  { entry, target, recordFailure }: WatchReboot,
  observation: TalosObservation,
): Promise<Fault> {
  const fault = fellBack({ name: entry.name, runs: systemName(systemOf(observation)), wanted: systemName(target) });
  await recordFailure(entry, fault.message);
  return fault;
}

/**
 * Like `findRebooting`, for the steps after the reboot. It also detects a fallback: the new version can still fail
 * before it is ready, and the previous one would look healthy. A dry run also calls it for machines whose upgrade has
 * not started.
 */
export function findOnNewVersion(watch: WatchReboot, wasStarted: (name: string) => boolean): FindMachine {
  const findAfterReboot = findRebooting(watch);
  let hasAnswered = false;
  return async (entry, signal) => {
    const hasStarted = hasAnswered || wasStarted(entry.name);
    const observation = await (hasStarted ? findAfterReboot : watch.find)(entry, signal);
    if (runsTarget(observation, watch.target)) hasAnswered = true;
    else if (hasStarted) throw await recordFallback(watch, observation);
    return observation;
  };
}
