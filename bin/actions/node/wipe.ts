import { runWipe } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { discoveryTimeout } from '../../../rack/index.ts';
import type { Cli } from '../../session/cli.ts';
import { type RackFlags, runRackCommand } from '../../session/rack/run-rack-command.ts';

export interface WipeFlags extends RackFlags {
  readonly dryRun: boolean;
  readonly yes: boolean;
  readonly confirm?: readonly string[];
  readonly wait?: Millis;
}

export const wipe = (path: string, machine: string, flags: WipeFlags, { world, typed }: Cli): Promise<ExitCode> =>
  runRackCommand({ path, flags, command: typed, readOnly: flags.dryRun }, world, (options, prompt) =>
    runWipe(
      {
        ...options,
        machine,
        approval: { yes: flags.yes, confirm: flags.confirm ?? [], prompt },
        discoveryTimeout: flags.wait ?? discoveryTimeout,
      },
      world,
    ),
  );
