import { type PowerRequest, runPower } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { Cli } from '../../session/cli.ts';
import { type RackFlags, runRackCommand } from '../../session/rack/run-rack-command.ts';

export interface PowerFlags extends RackFlags {
  readonly dryRun: boolean;
  readonly yes: boolean;
  readonly confirm?: readonly string[];
  readonly offlineVolumes?: string;
}

export const power = (
  request: PowerRequest,
  machines: readonly string[],
  path: string,
  flags: PowerFlags,
  { world, typed }: Cli,
): Promise<ExitCode> =>
  runRackCommand({ path, flags, command: typed, readOnly: flags.dryRun }, world, (options, prompt) =>
    runPower(
      {
        ...options,
        machines,
        request,
        offlineBecause: flags.offlineVolumes,
        approval: { yes: flags.yes, confirm: flags.confirm ?? [], prompt },
      },
      world,
    ),
  );
