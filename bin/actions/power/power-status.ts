import { type ExitCode, faultFrom } from '../../../core/fault.ts';
import { ensureMachine, rackPower } from '../../../rack/index.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { printListing } from '../../session/printing/print-listing.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadCluster } from '../../session/rack/load-cluster.ts';
import type { World } from '../../session/world.ts';

export interface PowerStatusFlags {
  readonly state?: string;
  readonly output: ListOutput;
}

/** Reports power state. Machines are queried concurrently, because an unreachable BMC takes a full timeout. */
export const powerStatus = (
  names: readonly string[],
  rackPath: string,
  flags: PowerStatusFlags,
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const place = await loadCluster(rackPath, flags, world);
    const { spec } = place.rackFile;
    const powerOf = rackPower({ ...place, spec }, world);
    const entries = names.length === 0 ? spec.machines : names.map((name) => ensureMachine(spec, name));
    const signal = new AbortController().signal;
    const items = await Promise.all(
      entries.map(async (entry) => {
        const { name } = entry;
        const power = await powerOf(entry);
        if (power === undefined)
          return { name, power: 'unknown', by: 'nobody', says: 'neither bmc with credentials nor power is configured' };
        const { by } = power;
        if (power.isWakeOnly) return { name, power: 'unknown', by, says: '' };
        return power.status(signal).then(
          (state) => ({ name, power: state, by, says: '' }),
          (thrown: unknown) => ({ name, power: 'no answer', by, says: faultFrom(thrown).message }),
        );
      }),
    );
    await printListing(
      {
        kind: 'PowerList',
        items,
        nameOf: ({ name }) => `machine/${name}`,
        columns: [
          { head: 'MACHINE', cell: ({ name }) => name },
          { head: 'POWER', cell: ({ power }) => power },
          { head: 'VIA', cell: ({ by }) => (by === 'nobody' ? 'none' : by) },
          { head: 'MESSAGE', cell: ({ says }) => says },
        ],
      },
      flags.output,
      world,
    );
    return items.some(({ power }) => power === 'no answer') ? 1 : 0;
  });
