import { runStorageWipe } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { Cli } from '../../session/cli.ts';
import { runRackCommand } from '../../session/rack/run-rack-command.ts';
import type { StorageApplyFlags } from './storage-apply.ts';

export interface StorageWipeFlags extends StorageApplyFlags {
  readonly confirm?: readonly string[];
}

export const storageWipe = (path: string, flags: StorageWipeFlags, { world, typed }: Cli): Promise<ExitCode> =>
  runRackCommand({ path, flags, command: typed, readOnly: flags.dryRun }, world, (options, prompt) =>
    runStorageWipe(
      {
        ...options,
        only: flags.machine ?? [],
        approval: { yes: flags.yes, confirm: flags.confirm ?? [], prompt },
        answerTimeout: flags.wait ?? minutes(10),
      },
      world,
    ),
  );
