import type { ExitCode } from '../../../core/fault.ts';
import { ensureMachine, ensureSwitched, rackPower } from '../../../rack/index.ts';
import { answer } from '../../session/printing/answer.ts';
import { readRackPlace } from '../../session/rack/read-rack-place.ts';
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
  answer(world, async () => {
    const place = await readRackPlace(rackPath, flags, world);
    const { spec } = place.rackFile;
    const powerOf = rackPower({ ...place, spec }, world);
    for (const entry of names.map((name) => ensureMachine(spec, name))) {
      const power = ensureSwitched(entry, await powerOf(entry));
      await power.identify(!flags.off, new AbortController().signal);
      world.out.write(`${entry.name}: identify LED ${flags.off ? 'off' : 'blinking'} (reported by ${power.by})\n`);
    }
    return 0;
  });
