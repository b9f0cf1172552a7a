import { runRecover } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { Cli } from '../../session/cli.ts';
import { runRackCommand } from '../../session/rack/run-rack-command.ts';
import { addOptionsFromFlags, type NodeAddFlags } from './node-add.ts';

export const recover = (
  path: string,
  flags: NodeAddFlags & { readonly case?: string; readonly offlineVolumes?: string },
  { world, typed }: Cli,
): Promise<ExitCode> =>
  runRackCommand(
    { path, flags, command: typed, readOnly: flags.dryRun, replacesMachines: true },
    world,
    (options, prompt) =>
      runRecover(
        { ...options, ...addOptionsFromFlags(flags, prompt), kind: flags.case, offlineBecause: flags.offlineVolumes },
        world,
      ),
  );
