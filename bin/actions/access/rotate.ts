import { runRotate } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import { minutes } from '../../../core/values/millis.ts';
import { ensureClockSynchronized } from '../../../rack/index.ts';
import type { Cli } from '../../session/cli.ts';
import { runRackCommand } from '../../session/rack/run-rack-command.ts';
import type { ResetFlags } from '../node/reset.ts';

export interface RotateFlags extends Omit<ResetFlags, 'dead'> {
  readonly override?: readonly (readonly [gate: string, reason: string])[];
  readonly despiteClock?: true;
}

export const rotate = (path: string, which: string, flags: RotateFlags, { world, typed }: Cli): Promise<ExitCode> =>
  runRackCommand({ path, flags, command: typed, readOnly: flags.dryRun }, world, async (options, prompt) => {
    if (flags.despiteClock !== true) await ensureClockSynchronized(world.host);
    return runRotate(
      {
        ...options,
        authority: which === 'talos' ? 'osCa' : 'kubernetesCa',
        gateOverrides: new Map(flags.override),
        approval: { yes: flags.yes, confirm: [], prompt },
        answerTimeout: flags.wait ?? minutes(5),
      },
      world,
    );
  });
