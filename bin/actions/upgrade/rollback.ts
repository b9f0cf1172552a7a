import { runRollback } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { Cli } from '../../session/cli.ts';
import type { GateReason } from '../../session/parse-options.ts';
import { runRackCommand } from '../../session/rack/run-rack-command.ts';
import type { ResetFlags } from '../node/reset.ts';

export interface RollbackFlags extends Omit<ResetFlags, 'dead'> {
  readonly bootMenu?: true;
  readonly override?: readonly GateReason[];
  readonly outage?: string;
}

export const rollback = (
  path: string,
  machine: string,
  flags: RollbackFlags,
  { world, typed }: Cli,
): Promise<ExitCode> =>
  runRackCommand({ path, flags, command: typed, readOnly: flags.dryRun }, world, (options, prompt) =>
    runRollback(
      {
        ...options,
        machine,
        usesBootMenu: flags.bootMenu === true,
        gateOverrides: new Map(flags.override),
        outageBecause: flags.outage,
        offlineBecause: flags.offlineVolumes,
        approval: { yes: flags.yes, confirm: [], prompt },
        answerTimeout: flags.wait ?? minutes(5),
      },
      world,
    ),
  );
