import { faultFrom } from '../../../../core/fault.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { machineFinder } from '../../../../rack/machines/matching/find-machine.ts';
import type { OpenRack } from '../../../../rack/run/open-rack.ts';

export interface RunningWorkers {
  readonly running: readonly MachineSpec[];
  /** The names of the workers that did not respond. They must not hold up a restore. */
  readonly unreachable: readonly string[];
}

/** Finds the installed workers that run from their disks. */
export async function findRunningWorkers({ options, memory, watch }: OpenRack): Promise<RunningWorkers> {
  const { rackFile, stop } = options;
  const find = machineFinder({ ...rackFile, ...watch });
  const workers = rackFile.spec.machines.filter(
    ({ role, name }) => role === 'worker' && memory.installOf(name).isConfirmed,
  );
  const modes = await Promise.all(
    workers.map((entry) =>
      find(entry, stop).then(
        ({ mode }) => mode,
        (thrown: unknown) => {
          if (faultFrom(thrown).kind === 'bug') throw thrown;
          return undefined;
        },
      ),
    ),
  );
  return {
    running: workers.filter((_, at) => modes[at] === 'configured'),
    unreachable: workers.filter((_, at) => modes[at] === undefined).map(({ name }) => name),
  };
}
