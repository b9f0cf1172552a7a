import { resolve } from 'node:path';
import { enforceSavedPlan, parseUpgradePlan, runUpgrade, type UpgradePlanFile } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { locateRackFile, type PlanFile, parsePlanFile, planMissing, runApply } from '../../../installer/index.ts';
import { discoveryTimeout } from '../../../rack/index.ts';
import type { Cli } from '../../session/cli.ts';
import { type RackFlags, runRackCommand } from '../../session/rack/run-rack-command.ts';
import { type UpgradeFlags, upgradeOptionsFromFlags } from '../upgrade/upgrade.ts';

export interface ApplyFlags extends RackFlags {
  readonly yes: boolean;
  readonly confirm?: readonly string[];
  readonly wait?: Millis;
}

export async function apply(
  planFile: string,
  rackFile: string | undefined,
  flags: ApplyFlags,
  { world, typed }: Cli,
): Promise<ExitCode> {
  let file: PlanFile | UpgradePlanFile | undefined;
  const rackFileOf = async () => {
    const text = await world.files.readText(resolve(world.workingDirectory, planFile));
    if (text === undefined) throw planMissing({ path: planFile });
    file = (await parseUpgradePlan(planFile, text)) ?? (await parsePlanFile(planFile, text));
    return (
      rackFile ?? locateRackFile(file.rackFile, { planFile, workingDirectory: world.workingDirectory }, world.files)
    );
  };
  return runRackCommand({ path: rackFileOf, flags, command: typed, readOnly: false }, world, (options, prompt) => {
    if (file === undefined) throw new Error('the plan file must be read before the rack is opened');
    if (file.kind === 'UpgradePlan') {
      // The stored flags were validated when the plan was written, and the file is unchanged since.
      const planned = { ...file.flags, ...flags } as unknown as UpgradeFlags;
      return runUpgrade(
        {
          ...options,
          ...upgradeOptionsFromFlags(planned, prompt),
          ...enforceSavedPlan(planFile, file, options, world.files),
        },
        world,
      );
    }
    return runApply(
      {
        ...options,
        approval: { yes: flags.yes, confirm: flags.confirm ?? [], prompt },
        discoveryTimeout: flags.wait ?? discoveryTimeout,
        file,
        planFile,
      },
      world,
    );
  });
}
