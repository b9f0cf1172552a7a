import type { Command } from 'commander';
import type { PowerFlags } from '../../actions/power/power.ts';
import type { IdentifyFlags } from '../../actions/power/power-identify.ts';
import type { LoginFlags } from '../../actions/power/power-login.ts';
import type { PowerStatusFlags } from '../../actions/power/power-status.ts';
import type { AddCommand } from '../../session/cli.ts';
import { listOutput, parseReason } from '../../session/parse-options.ts';
import { machinesAndRackFile } from '../../session/rack/rack-file-argument.ts';
import { changing } from '../node/node-command.ts';

/** `rackwright power …`: machines on and off through their management controllers. */
export const addPowerCommand: AddCommand = (program, cli) => {
  const power = program
    .command('power')
    .description('Switches machines on and off through bmc or power of the rack file.');
  const add = (name: string) =>
    power
      .command(name)
      .argument('[machine-or-rack-file...]', 'names in the rack file; the rack file itself comes last');
  const state = ['--state <directory>', 'where the journal and the sealed keys are kept'] as const;
  add('status')
    .description('Tells which machines are on; exit code 1 when a switch does not answer.')
    .addOption(listOutput())
    .option(...state)
    .action(async (words: readonly string[], flags: PowerStatusFlags) => {
      const { powerStatus } = await import('../../actions/power/power-status.ts');
      cli.end(await powerStatus(...machinesAndRackFile(words), flags, cli.world));
    });
  const offlineVolumes = [
    '--offline-volumes <reason>',
    'although volumes cannot be used meanwhile',
    parseReason,
  ] as const;
  for (const [wish, does] of wishes)
    changing(wish === 'on' ? add(wish) : add(wish).option(...offlineVolumes))
      .description(does)
      .action(async (words: readonly string[], flags: PowerFlags, command: Command) => {
        const { power: run } = await import('../../actions/power/power.ts');
        cli.end(await run(wish, ...named(words, command), flags, cli));
      });
  add('identify')
    .description('Lets the lamps of machines blink, for whoever stands before the rack.')
    .option('--off', 'let them stop', false)
    .option(...state)
    .action(async (words: readonly string[], flags: IdentifyFlags, command: Command) => {
      const { powerIdentify } = await import('../../actions/power/power-identify.ts');
      cli.end(await powerIdentify(...named(words, command), flags, cli.world));
    });
  add('login')
    .description('Seals who may switch these machines, or all that have no login of their own.')
    .requiredOption('--user <name>', 'of the management controllers (required)')
    .requiredOption('--password-file <path>', 'its first line is the password; may be removed afterwards (required)')
    .option(...state)
    .action(async (words: readonly string[], flags: LoginFlags) => {
      const { powerLogin } = await import('../../actions/power/power-login.ts');
      cli.end(await powerLogin(...machinesAndRackFile(words), flags, cli.world));
    });
};

const wishes = [
  ['on', 'Switches machines on, one after another on each power feed.'],
  ['off', 'Switches machines off; members of a cluster only while the others can do without them.'],
  ['cycle', 'Switches machines off, and on again when they have rested.'],
] as const;

/** Nothing is switched that was not named. */
function named(words: readonly string[], command: Command) {
  const [machines, rackFile] = machinesAndRackFile(words);
  if (machines.length === 0) command.error('error: name the machines');
  return [machines, rackFile] as const;
}
