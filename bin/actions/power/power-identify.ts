import type { ExitCode } from '../../../core/fault.ts';
import { ensureMachine, rackPower, requirePowerControl } from '../../../rack/index.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadCluster } from '../../session/rack/load-cluster.ts';
import type { World } from '../../session/world.ts';

export interface IdentifyFlags {
  readonly state?: string;
  readonly off: boolean;
}

export const powerIdentify = (
  names: readonly string[],
  rackPath: string,
  flags: IdentifyFlags,
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const place = await loadCluster(rackPath, flags, world);
    const { spec } = place.rackFile;
    const powerOf = rackPower({ ...place, spec }, world);
    for (const entry of names.map((name) => ensureMachine(spec, name))) {
      const power = requirePowerControl(entry, await powerOf(entry));
      await power.identify(!flags.off, new AbortController().signal);
      world.out.write(`${entry.name}: identify LED ${flags.off ? 'off' : 'blinking'} (reported by ${power.by})\n`);
    }
    return 0;
  });
