import { Option } from 'commander';
import type { UpFlags } from '../../actions/install/up.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collect, parseCount, parseMinutes } from '../../session/parse-options.ts';
import { bundleOption } from '../../session/rack/bundle-option.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';
import { withFingerprintOption, withSearchOptions, withServeOptions } from '../../session/rack/rack-flags.ts';

/** `rackwright up`: installs a cluster from a rack file and hands it off to Flux. */
export const addUpCommand: AddCommand = (program, cli) => {
  const command = program
    .command('up')
    .description('Install Talos and Kubernetes on a rack, then hand off to Flux')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--dry-run', 'show the plan without running it; exits with 2 if there are changes', false)
    .option('-y, --yes', 'skip the confirmation prompt; data loss still requires --confirm', false)
    .option(
      '--confirm <name>',
      'accept data loss on this machine, or on all machines if the rack is named (repeatable)',
      collect,
    )
    .option('--retry <step>', 're-run a non-idempotent step whose outcome is unknown (repeatable)', collect)
    .option(
      '--override <check=reason>',
      'override a failed preflight check, given as CHECK or CHECK@MACHINE (repeatable)',
      collect,
    )
    .addOption(bundleOption())
    .option('--parallel <count>', 'number of machines to install in parallel (default: 20)', parseCount)
    .option('--wait <minutes>', 'how long to wait for machines to come up (default: 30)', parseMinutes);
  withServeOptions(withSearchOptions(withFingerprintOption(command)))
    .addOption(new Option('-o, --output <format>', 'output format').choices(['text', 'json']).default('text'))
    .option('--no-tui', 'print plain lines instead of the TUI')
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .action(async (path: string, flags: UpFlags) => {
      const { up } = await import('../../actions/install/up.ts');
      cli.end(await up(path, flags, cli));
    });
};
