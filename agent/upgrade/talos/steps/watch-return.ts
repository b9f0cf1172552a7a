import { defineFault, type Fault, faultFrom } from '../../../../core/fault.ts';
import type { TalosObservation } from '../../../../core/machines/machine.ts';
import type { Clock } from '../../../../core/ports.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { type Millis, minutes } from '../../../../core/values/millis.ts';
import type { FindMachine } from '../../../../rack/machines/choosing/find-machine.ts';
import { runsTarget, systemName, systemOf, type UpgradeTarget } from '../../../../rack/machines/upgrade-target.ts';
import { upgradeStepId } from '../../../../rack/memory/machine-past.ts';
import type { KeepEvidence } from './keep-evidence.ts';

const fellBack = defineFault<{ name: string; runs: string; wanted: string }>('agent/fell-back', {
  kind: 'operator',
  exitCode: 7,
  title: ({ name, runs, wanted }) => `${name} was upgraded to ${wanted}, rebooted, and runs ${runs} again`,
  state: () =>
    'Its new system did not come up. It is not upgraded again by itself, since that could delete the system that runs; machines that come after it were not touched.',
  remedy: ({ name }) =>
    `Read why (the file that was written, and the console), mend it, then run the same command with --retry ${upgradeStepId(name)}`,
});

const notBack = defineFault<{ name: string; wanted: string; last: string }>('agent/not-back', {
  kind: 'operator',
  exitCode: 7,
  title: ({ name, wanted, last }) => `${name} was told to boot ${wanted}, and has not come back: ${last}`,
  state: () =>
    'A kernel that panics does not fall back by itself. It is not upgraded again, and machines that come after it were not touched.',
  remedy: ({ name }) =>
    `Look at its console. rackwright rollback ${name} --boot-menu brings its old system back through its management controller. Without one: power it off and on, pick the other entry in the boot menu, then rackwright rollback ${name}`,
});

const inMaintenance = defineFault<{ name: string }>('agent/came-back-empty', {
  kind: 'operator',
  exitCode: 7,
  title: ({ name }) => `${name} rebooted for its upgrade, and is in maintenance mode without its config`,
  state: () => 'It is no member of the cluster as it stands. Machines that come after it were not touched.',
  remedy: ({ name }) =>
    `See whether it booted from its own disk (rackwright describe machine ${name}); power it on again, then run the same command.`,
});

/** Firmware of a large server needs up to ten minutes to start again. */
const comesBackWithin: Millis = minutes(25);

export interface WatchReturn {
  readonly entry: MachineSpec;
  readonly target: UpgradeTarget;
  readonly find: FindMachine;
  readonly clock: Pick<Clock, 'monotonic'>;
  readonly keepEvidence: KeepEvidence;
}

/** It answers, and is on its way down. */
export const isLeaving = ({ stage }: TalosObservation): boolean => stage === 'rebooting' || stage === 'upgrading';

/** Finds a machine that was told to boot its new system. Faults `agent/not-back` when that takes too long, and `agent/came-back-empty`. */
export function findReturning({ target, find, clock, keepEvidence }: WatchReturn): FindMachine {
  let awaySince: Millis | undefined;
  return async (entry, signal) => {
    const { name } = entry;
    const noteAway = async (last: string) => {
      awaySince ??= clock.monotonic();
      if (clock.monotonic() - awaySince < comesBackWithin) return;
      const fault = notBack({ name, wanted: systemName(target), last });
      await keepEvidence(entry, fault.message);
      throw fault;
    };
    const observation = await find(entry, signal).catch(async (thrown: unknown) => {
      if (!signal.aborted) await noteAway(faultFrom(thrown).message);
      throw thrown;
    });
    if (observation.mode === 'maintenance') throw inMaintenance({ name });
    if (isLeaving(observation)) await noteAway(observation.stage);
    else awaySince = undefined;
    return observation;
  };
}

/** Keeps what a machine says that has its old system again, and freezes it; gives the fault `agent/fell-back`. */
export async function noteFallback(
  { entry, target, keepEvidence }: WatchReturn,
  observation: TalosObservation,
): Promise<Fault> {
  const fault = fellBack({ name: entry.name, runs: systemName(systemOf(observation)), wanted: systemName(target) });
  await keepEvidence(entry, fault.message);
  return fault;
}

/**
 * As `findReturning`, for the steps behind the boot: the new system may still fail before it is ready, and the old one would look healthy. A dry
 * run also asks them of a machine that nobody has begun.
 */
export function findOnNewSystem(watch: WatchReturn, isBegun: (name: string) => boolean): FindMachine {
  const findTold = findReturning(watch);
  let hasAnswered = false;
  return async (entry, signal) => {
    const isTold = hasAnswered || isBegun(entry.name);
    const observation = await (isTold ? findTold : watch.find)(entry, signal);
    if (runsTarget(observation, watch.target)) hasAnswered = true;
    else if (isTold) throw await noteFallback(watch, observation);
    return observation;
  };
}
