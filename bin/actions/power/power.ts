import { type PowerWish, runPower } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { Cli } from '../../session/cli.ts';
import { onRack, type RackFlags } from '../../session/rack/on-rack.ts';

export interface PowerFlags extends RackFlags {
  readonly dryRun: boolean;
  readonly yes: boolean;
  readonly confirm?: readonly string[];
  readonly offlineVolumes?: string;
}

export const power = (
  wish: PowerWish,
  machines: readonly string[],
  path: string,
  flags: PowerFlags,
  { world, typed }: Cli,
): Promise<ExitCode> =>
  onRack({ path, flags, command: typed, readOnly: flags.dryRun }, world, (options, ask) =>
    runPower(
      {
        ...options,
        machines,
        wish,
        offlineBecause: flags.offlineVolumes,
        approval: { yes: flags.yes, confirm: flags.confirm ?? [], ask },
      },
      world,
    ),
  );
