import { runRackPower } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { Cli } from '../../session/cli.ts';
import type { GateReason } from '../../session/parse-options.ts';
import { type RackFlags, runRackCommand } from '../../session/rack/run-rack-command.ts';

export interface RackPowerFlags extends RackFlags {
  readonly dryRun: boolean;
  readonly yes: boolean;
  readonly override?: readonly GateReason[];
}

export const rackPower = (
  direction: 'on' | 'off',
  path: string,
  flags: RackPowerFlags,
  { world, typed }: Cli,
): Promise<ExitCode> =>
  runRackCommand({ path, flags, command: typed, readOnly: flags.dryRun }, world, (options, prompt) =>
    runRackPower(
      {
        ...options,
        ...{ direction, gateOverrides: new Map(flags.override) },
        approval: { yes: flags.yes, confirm: flags.confirm ?? [], prompt },
      },
      world,
    ),
  );
