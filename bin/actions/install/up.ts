import { createInitialPools } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { fetchMissingFiles, runUp } from '../../../installer/index.ts';
import { discoveryTimeout } from '../../../rack/index.ts';
import type { Cli } from '../../session/cli.ts';
import { type RackFlags, runRackCommand } from '../../session/rack/run-rack-command.ts';

export interface UpFlags extends RackFlags {
  readonly dryRun: boolean;
  readonly yes: boolean;
  readonly confirm?: readonly string[];
  readonly wait?: Millis;
  readonly override?: readonly string[];
}

export const up = (path: string, flags: UpFlags, { world, typed }: Cli): Promise<ExitCode> =>
  runRackCommand(
    { path, flags, command: typed, readOnly: flags.dryRun, addsAirGap: true },
    world,
    async (options, prompt) => {
      await fetchMissingFiles(options, world);
      return runUp(
        {
          ...options,
          approval: { yes: flags.yes, confirm: flags.confirm ?? [], prompt },
          discoveryTimeout: flags.wait ?? discoveryTimeout,
          overrides: flags.override ?? [],
        },
        world,
        createInitialPools,
      );
    },
  );
