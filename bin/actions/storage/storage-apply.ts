import { runStorageApply } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import type { Cli } from '../../session/cli.ts';
import { type RackFlags, runRackCommand } from '../../session/rack/run-rack-command.ts';

export interface StorageApplyFlags extends RackFlags {
  readonly machine?: readonly string[];
  readonly dryRun: boolean;
  readonly yes: boolean;
  readonly wait?: Millis;
}

export const storageApply = (path: string, flags: StorageApplyFlags, { world, typed }: Cli): Promise<ExitCode> =>
  runRackCommand({ path, flags, command: typed, readOnly: flags.dryRun }, world, (options, prompt) =>
    runStorageApply(
      {
        ...options,
        only: flags.machine ?? [],
        approval: { yes: flags.yes, confirm: [], prompt },
        answerTimeout: flags.wait ?? minutes(5),
      },
      world,
    ),
  );
