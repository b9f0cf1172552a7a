import { runUpgrade, type UpgradePace, type UpgradePart, upgradeParts } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import type { TimeWindow } from '../../../core/values/time-window.ts';
import type { Cli } from '../../session/cli.ts';
import type { GateReason } from '../../session/parse-options.ts';
import { type ApprovalPrompt, type RackFlags, runRackCommand } from '../../session/rack/run-rack-command.ts';

export interface UpgradeFlags extends RackFlags {
  readonly only?: UpgradePart;
  readonly machine?: readonly string[];
  readonly dryRun: boolean;
  readonly yes: boolean;
  readonly wait?: Millis;
  readonly override?: readonly GateReason[];
  readonly offlineVolumes?: string;
  readonly outage?: string;
  readonly canary?: string;
  readonly workers?: UpgradePace['workers'];
  readonly soak?: Millis;
  readonly window?: TimeWindow;
  readonly stage: boolean;
  readonly through?: readonly string[];
  readonly overwriteEdits?: string;
  readonly deprecatedApis?: string;
}

export const upgrade = (path: string, flags: UpgradeFlags, { world, typed }: Cli): Promise<ExitCode> =>
  runRackCommand({ path, flags, command: typed, readOnly: flags.dryRun }, world, (options, prompt) =>
    runUpgrade({ ...options, ...upgradeOptionsFromFlags(flags, prompt) }, world),
  );

/** Maps upgrade flags, from the command line or a plan file, to upgrade options. */
export const upgradeOptionsFromFlags = (flags: UpgradeFlags, prompt: ApprovalPrompt) => ({
  only: flags.machine ?? [],
  parts: flags.only === undefined ? upgradeParts : [flags.only],
  gateOverrides: new Map(flags.override),
  offlineBecause: flags.offlineVolumes,
  outageBecause: flags.outage,
  pace: {
    canary: flags.canary,
    workers: flags.workers ?? { count: 1 },
    soak: flags.soak ?? minutes(0),
    window: flags.window,
  },
  isStaged: flags.stage,
  through: flags.through,
  overwriteBecause: flags.overwriteEdits,
  deprecatedBecause: flags.deprecatedApis,
  approval: { yes: flags.yes, confirm: [], prompt },
  answerTimeout: flags.wait ?? minutes(5),
});
