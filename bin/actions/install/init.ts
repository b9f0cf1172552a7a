import { resolve } from 'node:path';
import type { ExitCode } from '../../../core/fault.ts';
import { plural } from '../../../core/values/plural.ts';
import { readSeenMachines, renderStarter } from '../../../rack/index.ts';
import { racklessStateName, stateDirectoryOf } from '../../session/paths/state-paths.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { newRackFile, type StarterFlags, starterOf } from '../../session/rack/new-rack-file.ts';
import type { World } from '../../session/world.ts';

export interface InitFlags extends StarterFlags {
  readonly interface?: string;
  readonly state?: string;
}

export const init = (path: string, flags: InitFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, () => writeStarter(path, flags, world));

async function writeStarter(path: string, flags: InitFlags, world: World): Promise<ExitCode> {
  const { files, env, workingDirectory, out } = world;
  const file = await newRackFile(path, world);
  const states =
    flags.state === undefined
      ? [racklessStateName, flags.name].map((rack) => stateDirectoryOf(rack, env))
      : [flags.state];
  const machines = await readSeenMachines(
    states.map((state) => resolve(workingDirectory, state)),
    files,
  );
  const text = renderStarter({
    ...starterOf(flags),
    ...(flags.interface === undefined ? {} : { interfaceName: flags.interface }),
    machines,
  });
  await files.writeAtomically(file, text, 0o644);
  out.write(
    `Wrote ${path} with ${plural(machines.length, 'discovered machine')}. Fill in the CHANGE-ME and empty values, then run:\n`,
  );
  out.write(`  rackwright up ${path} --dry-run\n`);
  return 0;
}
