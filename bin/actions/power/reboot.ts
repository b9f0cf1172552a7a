import { runRebootNode } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { Cli } from '../../session/cli.ts';
import { runRackCommand } from '../../session/rack/run-rack-command.ts';
import type { RollbackFlags } from '../upgrade/rollback.ts';

export type RebootFlags = Omit<RollbackFlags, 'bootMenu'>;

export const reboot = (path: string, machine: string, flags: RebootFlags, { world, typed }: Cli): Promise<ExitCode> =>
  runRackCommand({ path, flags, command: typed, readOnly: flags.dryRun }, world, (options, prompt) =>
    runRebootNode(
      {
        ...options,
        machine,
        gateOverrides: new Map(flags.override),
        outageBecause: flags.outage,
        offlineBecause: flags.offlineVolumes,
        approval: { yes: flags.yes, confirm: [], prompt },
      },
      world,
    ),
  );
