import type { ExitCode } from '../../../core/fault.ts';
import { runServe } from '../../../rack/index.ts';
import type { Cli } from '../../session/cli.ts';
import { type RackFlags, runRackCommand } from '../../session/rack/run-rack-command.ts';

export const serve = (path: string, flags: RackFlags, { world, typed }: Cli): Promise<ExitCode> =>
  runRackCommand({ path, flags, command: typed, readOnly: false }, world, (options) => runServe(options, world));
