import { runReplace } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { Cli } from '../../session/cli.ts';
import { runRackCommand } from '../../session/rack/run-rack-command.ts';
import { addOptionsFromFlags, type NodeAddFlags } from './node-add.ts';

export const nodeReplace = (
  path: string,
  machine: string,
  flags: NodeAddFlags & { readonly keepStorage?: boolean },
  { world, typed }: Cli,
): Promise<ExitCode> =>
  runRackCommand(
    { path, flags, command: typed, readOnly: flags.dryRun, replacesMachines: true },
    world,
    (options, prompt) =>
      runReplace(
        { ...options, ...addOptionsFromFlags(flags, prompt), machine, keepsStorage: flags.keepStorage },
        world,
      ),
  );
