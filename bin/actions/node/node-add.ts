import { runNodeAdd } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { discoveryTimeout } from '../../../rack/index.ts';
import type { Cli } from '../../session/cli.ts';
import { type ApprovalPrompt, type RackFlags, runRackCommand } from '../../session/rack/run-rack-command.ts';

export interface NodeAddFlags extends RackFlags {
  readonly dryRun: boolean;
  readonly yes: boolean;
  readonly confirm?: readonly string[];
  readonly override?: readonly string[];
  readonly wait?: Millis;
}

/** Maps the flags to the options for adding machines. */
export const addOptionsFromFlags = (flags: NodeAddFlags, prompt: ApprovalPrompt) => ({
  approval: { yes: flags.yes, confirm: flags.confirm ?? [], prompt },
  overrides: flags.override ?? [],
  discoveryTimeout: flags.wait ?? discoveryTimeout,
});

export const nodeAdd = (path: string, flags: NodeAddFlags, { world, typed }: Cli): Promise<ExitCode> =>
  runRackCommand({ path, flags, command: typed, readOnly: flags.dryRun }, world, (options, prompt) =>
    runNodeAdd({ ...options, ...addOptionsFromFlags(flags, prompt) }, world),
  );
