import { Option } from 'commander';
import type { ApplyFlags } from '../../actions/install/apply.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collect, parseMinutes } from '../../session/parse-options.ts';
import { bundleOption } from '../../session/rack/bundle-option.ts';
import { withSearchOptions, withServeOptions } from '../../session/rack/rack-flags.ts';

/** `rackwright apply`: runs a plan file from `rackwright plan` if its inputs are unchanged. */
export const addApplyCommand: AddCommand = (program, cli) => {
  withServeOptions(withSearchOptions(program.command('apply')))
    .description('Apply a plan file, provided that nothing it depends on has changed')
    .argument('<plan-file>', 'file written by rackwright plan')
    .argument('[rack-file]', 'path to the rack file (default: the one that the plan refers to)')
    .option('-y, --yes', 'skip the confirmation prompt; data loss still requires --confirm', false)
    .option(
      '--confirm <name>',
      'accept data loss on this machine, or on all machines if the rack is named (repeatable)',
      collect,
    )
    .addOption(bundleOption())
    .option('--retry <step>', 're-run a non-idempotent step whose outcome is unknown (repeatable)', collect)
    .option('--wait <minutes>', 'how long to wait for machines to come up (default: 30)', parseMinutes)
    .addOption(new Option('-o, --output <format>', 'output format').choices(['text', 'json']).default('text'))
    .option('--no-tui', 'print plain lines instead of the TUI')
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .action(async (path: string, rackFile: string | undefined, flags: ApplyFlags) => {
      const { apply } = await import('../../actions/install/apply.ts');
      cli.end(await apply(path, rackFile, flags, cli));
    });
};
