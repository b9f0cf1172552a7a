import { dirname, join, resolve } from 'node:path';
import type { ExitCode } from '../../../core/fault.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { fetchMissingFiles, runPlanInstall } from '../../../installer/index.ts';
import { discoveryTimeout } from '../../../rack/index.ts';
import type { Cli } from '../../session/cli.ts';
import { type RackFlags, runRackCommand } from '../../session/rack/run-rack-command.ts';

export interface PlanFlags extends RackFlags {
  readonly out?: string;
  readonly wait?: Millis;
  readonly override?: readonly string[];
}

export const planInstall = (path: string, flags: PlanFlags, { world, typed }: Cli): Promise<ExitCode> =>
  runRackCommand({ path, flags, command: typed, readOnly: true }, world, async (options) => {
    await fetchMissingFiles(options, world);
    const rackFilePath = resolve(world.workingDirectory, path);
    const planFile =
      flags.out === undefined
        ? join(dirname(rackFilePath), `${options.rackFile.spec.name}.plan.json`)
        : resolve(world.workingDirectory, flags.out);
    return runPlanInstall(
      {
        ...options,
        discoveryTimeout: flags.wait ?? discoveryTimeout,
        overrides: flags.override ?? [],
        rackFilePath,
        planFile,
      },
      world,
    );
  });
