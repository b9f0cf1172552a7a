import { type Command, InvalidArgumentError, Option } from 'commander';
import type { PlanFlags } from '../../actions/install/plan-install.ts';
import type { PlanUpgradeFlags } from '../../actions/upgrade/plan-upgrade.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collect, parseMinutes } from '../../session/parse-options.ts';
import { bundleOption } from '../../session/rack/bundle-option.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';
import { withFingerprintOption, withSearchOptions, withServeOptions } from '../../session/rack/rack-flags.ts';
import { upgradeOptions } from '../upgrade/upgrade-options.ts';

/** `-o` selects the output format. A value that is not the name of a format is the plan file, as with `--out`. */
const formatOrFileOption = (command: Command): Option =>
  new Option('-o, --output <format>', 'output format; any other value is the same as --out')
    .choices(['text', 'json'])
    .default('text')
    .argParser((value: string, previous: string) => {
      if (value === 'text' || value === 'json') return value;
      if (['yaml', 'table', 'wide', 'name', ''].includes(value))
        throw new InvalidArgumentError('Allowed formats are text and json. For a YAML plan file, use --out NAME.yaml.');
      command.setOptionValue('out', value);
      return previous;
    });

/** `rackwright plan install|upgrade`: shows a plan and saves it for `rackwright apply`. */
export const addPlanCommand: AddCommand = (program, cli) => {
  const plan: Command = program.command('plan').description('Create a plan and save it to a file');
  const install: Command = plan.command('install');
  withServeOptions(withSearchOptions(withFingerprintOption(install)))
    .description('Plan the installation of a rack; exits with 2 if there are changes')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--out <file>', 'plan file, YAML or JSON by extension (default: NAME.plan.json next to the rack file)')
    .option(
      '--override <check=reason>',
      'override a failed preflight check, given as CHECK or CHECK@MACHINE (repeatable)',
      collect,
    )
    .addOption(bundleOption())
    .option('--wait <minutes>', 'how long to wait for machines to come up (default: 30)', parseMinutes)
    .addOption(formatOrFileOption(install))
    .option('--no-tui', 'print plain lines instead of the TUI')
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .action(async (path: string, flags: PlanFlags) => {
      const { planInstall } = await import('../../actions/install/plan-install.ts');
      cli.end(await planInstall(path, flags, cli));
    });

  const upgrade = plan
    .command('upgrade')
    .description('Plan a cluster upgrade; exits with 2 if there are changes')
    .argument('[rack-file]', 'path to the rack file with the desired versions and config', defaultRackFile)
    .option('--out <file>', 'plan file, YAML or JSON by extension (default: NAME.plan.json next to the rack file)');
  // Leave out the execution-time flags, which are passed to `rackwright apply` instead.
  for (const option of upgradeOptions())
    if (!['--dry-run', '--yes', '--retry'].includes(option.long ?? '')) upgrade.addOption(option);
  upgrade.action(async (path: string, flags: PlanUpgradeFlags) => {
    const { planUpgrade } = await import('../../actions/upgrade/plan-upgrade.ts');
    cli.end(await planUpgrade(path, flags, cli));
  });
};
