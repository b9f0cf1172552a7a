import { Command } from 'commander';
import { addAccessCommands } from './commands/access/access-command.ts';
import { addCertsCommand } from './commands/access/certs-command.ts';
import { addSecretsCommand } from './commands/access/secrets-command.ts';
import { addAgentCommand } from './commands/backup/agent-command.ts';
import { addBackupCommand } from './commands/backup/backup-command.ts';
import { addDrillCommand } from './commands/backup/drill-command.ts';
import { addAssetsCommand } from './commands/boot/assets-command.ts';
import { addBootCommand } from './commands/boot/boot-command.ts';
import { addDhcpCommand } from './commands/boot/dhcp-command.ts';
import { addDiscoverCommand } from './commands/boot/discover-command.ts';
import { addDoctorCommand } from './commands/boot/doctor-command.ts';
import { addNetbootCommand } from './commands/boot/netboot-command.ts';
import { addServeCommand } from './commands/boot/serve-command.ts';
import { addCompletionCommand } from './commands/completion-command.ts';
import { renderExamples } from './commands/examples.ts';
import { addDescribeCommand } from './commands/inspect/describe-command.ts';
import { addDiffCommand } from './commands/inspect/diff-command.ts';
import { addGetCommand } from './commands/inspect/get-command.ts';
import { addJournalCommand } from './commands/inspect/journal-command.ts';
import { addLogsCommand } from './commands/inspect/logs-command.ts';
import { addStatusCommand } from './commands/inspect/status-command.ts';
import { addWatchCommand } from './commands/inspect/watch-command.ts';
import { addApplyCommand } from './commands/install/apply-command.ts';
import { addInitCommand } from './commands/install/init-command.ts';
import { addPlanCommand } from './commands/install/plan-command.ts';
import { addSchemaCommand } from './commands/install/schema-command.ts';
import { addUpCommand } from './commands/install/up-command.ts';
import { addValidateCommand } from './commands/install/validate-command.ts';
import { addWizardCommand } from './commands/install/wizard-command.ts';
import { addNodeCommand } from './commands/node/node-command.ts';
import { addRecoverCommand } from './commands/node/recover-command.ts';
import { addResetCommand } from './commands/node/reset-command.ts';
import { addWipeCommand } from './commands/node/wipe-command.ts';
import { addPlatformCommand } from './commands/platform/platform-command.ts';
import { addServiceCommand } from './commands/platform/service-command.ts';
import { addTenantCommand } from './commands/platform/tenant-command.ts';
import { addPowerCommand } from './commands/power/power-command.ts';
import { addRackCommand } from './commands/power/rack-command.ts';
import { addStorageCommand } from './commands/storage/storage-command.ts';
import { addCheckCommand } from './commands/upgrade/check-command.ts';
import { addOrderCommands } from './commands/upgrade/order-command.ts';
import { addRollbackCommand } from './commands/upgrade/rollback-command.ts';
import { addUpgradeCommand } from './commands/upgrade/upgrade-command.ts';
import { addVersionCommand } from './commands/version-command.ts';
import type { AddCommand, Cli } from './session/cli.ts';

/** What puts a command together, by its heading in the help and the word that it is typed with. */
const groups: Readonly<Record<string, Readonly<Record<string, AddCommand>>>> = {
  'A new rack': {
    wizard: addWizardCommand,
    discover: addDiscoverCommand,
    init: addInitCommand,
    validate: addValidateCommand,
    schema: addSchemaCommand,
    assets: addAssetsCommand,
    plan: addPlanCommand,
    apply: addApplyCommand,
    up: addUpCommand,
  },
  'Looking at it': {
    status: addStatusCommand,
    get: addGetCommand,
    describe: addDescribeCommand,
    logs: addLogsCommand,
    diff: addDiffCommand,
    watch: addWatchCommand,
    journal: addJournalCommand,
  },
  'Changing it': {
    upgrade: addUpgradeCommand,
    check: addCheckCommand,
    rollback: addRollbackCommand,
    pause: addOrderCommands,
    resume: addOrderCommands,
    abort: addOrderCommands,
    lock: addOrderCommands,
    unlock: addOrderCommands,
    node: addNodeCommand,
    reset: addResetCommand,
    wipe: addWipeCommand,
    power: addPowerCommand,
    rack: addRackCommand,
  },
  'When something dies, and before': {
    recover: addRecoverCommand,
    backup: addBackupCommand,
    drill: addDrillCommand,
    agent: addAgentCommand,
  },
  'Volumes, platform and tenants': {
    storage: addStorageCommand,
    platform: addPlatformCommand,
    tenant: addTenantCommand,
    service: addServiceCommand,
  },
  Booting: {
    serve: addServeCommand,
    doctor: addDoctorCommand,
    boot: addBootCommand,
    netboot: addNetbootCommand,
    dhcp: addDhcpCommand,
  },
  Keys: {
    talosconfig: addAccessCommands,
    kubeconfig: addAccessCommands,
    certs: addCertsCommand,
    secrets: addSecretsCommand,
  },
  'Rackwright itself': {
    version: addVersionCommand,
    completion: addCompletionCommand,
  },
};

/**
 * The whole command line, with what all commands have in common: none of it does anything yet. `word`: what was typed first; when
 * that is a command, the others are left out, since putting all of them together takes as long as the answer of most.
 */
export function createProgram(cli: Cli, version: string, word = ''): Command {
  const { world } = cli;
  const program = new Command('rackwright')
    .description('Boots racks of machines into Talos Linux clusters and hands the remaining layers to Flux.')
    .version(version)
    .option('--readonly', 'with no command: a screen that only looks on')
    .addHelpText('before', 'Alone, on a terminal, rackwright opens the screen; ? shows its keys.\n')
    // With its arguments a name leaves so little of 80 columns that what stands beside it is not wrapped.
    .configureHelp({ subcommandTerm: (command) => command.name() })
    .exitOverride()
    .addHelpText('afterAll', exitCodes)
    .configureOutput({ writeOut: (text) => world.out.write(text), writeErr: (text) => world.err.write(text) });
  const typed = Object.values(groups).find((group) => Object.hasOwn(group, word))?.[word];
  if (typed === undefined) addAll(program, cli);
  else typed(program, cli);
  for (const { command, path } of leavesOf(program)) {
    command
      .option('-q, --quiet', 'say only what went wrong, and give the data that was asked for')
      .option('-v, --verbose', 'tell every event, and what lies behind a fault')
      .addHelpText('after', `\nExamples:\n${renderExamples(path)}`);
  }
  program.hook('preAction', (_, command) => {
    Object.assign(world.talk, command.opts<{ quiet?: true; verbose?: true }>());
  });
  return program;
}

function addAll(program: Command, cli: Cli): void {
  for (const [heading, group] of Object.entries(groups)) {
    program.commandsGroup(`${heading}:`);
    for (const add of new Set(Object.values(group))) add(program, cli);
  }
  // Said here, it joins the last group.
  program.helpCommand(true);
}

/** The commands that do something, each with the words that lead to it. */
export const leavesOf = (
  command: Command,
  path = '',
): readonly { readonly command: Command; readonly path: string }[] =>
  command.commands
    .filter((one) => one.name() !== 'complete')
    .flatMap((one) => {
      const words = `${path} ${one.name()}`.trim();
      return one.commands.length === 0 ? [{ command: one, path: words }] : leavesOf(one, words);
    });

/** In the help of every command; docs/exit-codes.md has all of it. */
const exitCodes = `
Exit codes: 0 done, 1 failed, 2 there is something to do, 3 refused so that
nothing is lost, 4 wrong input, 5 somebody else is at work, 6 time is up,
7 another Talos runs, 130 interrupted. See docs/exit-codes.md.
`;
