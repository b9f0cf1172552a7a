import type { Command } from 'commander';
import type { PowerFlags } from '../../actions/power/power.ts';
import type { IdentifyFlags } from '../../actions/power/power-identify.ts';
import type { LoginFlags } from '../../actions/power/power-login.ts';
import type { PowerStatusFlags } from '../../actions/power/power-status.ts';
import type { AddCommand } from '../../session/cli.ts';
import { listOutput, parseReason } from '../../session/parse-options.ts';
import { machinesAndRackFile } from '../../session/rack/rack-file-argument.ts';
import { withOutageOption } from '../../session/rack/rack-flags.ts';
import { withPlanOptions } from '../node/node-command.ts';

/** `rackwright power`: controls machine power through BMCs or the rack file's `power` setting. */
export const addPowerCommand: AddCommand = (program, cli) => {
  const power = program
    .command('power')
    .description('Control machine power through the bmc or power settings of the rack file');
  const add = (name: string) =>
    power.command(name).argument('[machine-or-rack-file...]', 'machine names, optionally followed by the rack file');
  const state = ['--state <directory>', 'state directory (journal and encrypted secrets)'] as const;
  add('status')
    .description('Show the power state of machines; exits with 1 if a BMC or power switch is unreachable')
    .addOption(listOutput())
    .option(...state)
    .action(async (words: readonly string[], flags: PowerStatusFlags) => {
      const { powerStatus } = await import('../../actions/power/power-status.ts');
      cli.end(await powerStatus(...machinesAndRackFile(words), flags, cli.world));
    });
  const offlineVolumes = [
    '--offline-volumes <reason>',
    'accept that volumes are unavailable while the machines are off',
    parseReason,
  ] as const;
  for (const [request, description] of powerActions)
    withPlanOptions(request === 'on' ? add(request) : withOutageOption(add(request)).option(...offlineVolumes))
      .description(description)
      .action(async (words: readonly string[], flags: PowerFlags, command: Command) => {
        const { power: run } = await import('../../actions/power/power.ts');
        cli.end(await run(request, ...requireMachines(words, command), flags, cli));
      });
  add('identify')
    .description('Blink the identify LED of machines')
    .option('--off', 'turn the LED off', false)
    .option(...state)
    .action(async (words: readonly string[], flags: IdentifyFlags, command: Command) => {
      const { powerIdentify } = await import('../../actions/power/power-identify.ts');
      cli.end(await powerIdentify(...requireMachines(words, command), flags, cli.world));
    });
  add('login')
    .description('Store BMC credentials (encrypted) for the given machines, or as the default for all')
    .requiredOption('--user <name>', 'BMC user name (required)')
    .requiredOption(
      '--password-file <path>',
      'file whose first line is the password; can be deleted afterwards (required)',
    )
    .option(...state)
    .action(async (words: readonly string[], flags: LoginFlags) => {
      const { powerLogin } = await import('../../actions/power/power-login.ts');
      cli.end(await powerLogin(...machinesAndRackFile(words), flags, cli.world));
    });
};

const powerActions = [
  ['on', 'Power on machines, one at a time per power feed'],
  ['off', 'Power off machines; cluster members only if the remaining nodes can tolerate it'],
  ['cycle', 'Power off machines, wait, and power them on again'],
] as const;

/** Splits the arguments and requires at least one machine, so that power commands never default to all. */
function requireMachines(words: readonly string[], command: Command) {
  const [machines, rackFile] = machinesAndRackFile(words);
  if (machines.length === 0) command.error('error: specify at least one machine');
  return [machines, rackFile] as const;
}
