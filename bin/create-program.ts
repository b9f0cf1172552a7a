import { Command } from 'commander';
import type { Millis } from '../core/values/millis.ts';
import { setRequestTimeout } from '../core/values/timeout-scale.ts';
import { addAccessCommands } from './commands/access/access-command.ts';
import { addCertsCommand } from './commands/access/certs-command.ts';
import { addSecretsCommand } from './commands/access/secrets-command.ts';
import { addAgentCommand } from './commands/backup/agent-command.ts';
import { addBackupCommand } from './commands/backup/backup-command.ts';
import { addClusterAgentCommand } from './commands/backup/cluster-agent-command.ts';
import { addDrillCommand } from './commands/backup/drill-command.ts';
import { addAssetsCommand } from './commands/boot/assets-command.ts';
import { addBootCommand } from './commands/boot/boot-command.ts';
import { addDhcpCommand } from './commands/boot/dhcp-command.ts';
import { addDiscoverCommand } from './commands/boot/discover-command.ts';
import { addDoctorCommand } from './commands/boot/doctor-command.ts';
import { addNetbootCommand } from './commands/boot/netboot-command.ts';
import { addServeCommand } from './commands/boot/serve-command.ts';
import { addBundleCommand } from './commands/bundle/bundle-command.ts';
import { addCompletionCommand } from './commands/completion-command.ts';
import { addDemoCommand } from './commands/demo-command.ts';
import { renderExamples } from './commands/examples.ts';
import { addDescribeCommand } from './commands/inspect/describe-command.ts';
import { addDiffCommand } from './commands/inspect/diff-command.ts';
import { addGetCommand } from './commands/inspect/get-command.ts';
import { addJournalCommand } from './commands/inspect/journal-command.ts';
import { addLogsCommand } from './commands/inspect/logs-command.ts';
import { addStatusCommand } from './commands/inspect/status-command.ts';
import { addSupportCommand } from './commands/inspect/support-command.ts';
import { addWatchCommand } from './commands/inspect/watch-command.ts';
import { addAdoptCommand } from './commands/install/adopt-command.ts';
import { addApplyCommand } from './commands/install/apply-command.ts';
import { addInitCommand } from './commands/install/init-command.ts';
import { addPlanCommand } from './commands/install/plan-command.ts';
import { addRenderCommand } from './commands/install/render-command.ts';
import { addSchemaCommand } from './commands/install/schema-command.ts';
import { addUpCommand } from './commands/install/up-command.ts';
import { addValidateCommand } from './commands/install/validate-command.ts';
import { addWizardCommand } from './commands/install/wizard-command.ts';
import { addNodeAgentCommand } from './commands/node/node-agent-command.ts';
import { addNodeCommand } from './commands/node/node-command.ts';
import { addRecoverCommand } from './commands/node/recover-command.ts';
import { addResetCommand } from './commands/node/reset-command.ts';
import { addWipeCommand } from './commands/node/wipe-command.ts';
import { addPlatformCommand } from './commands/platform/platform-command.ts';
import { addServiceCommand } from './commands/platform/service-command.ts';
import { addTenantCommand } from './commands/platform/tenant-command.ts';
import { addPowerCommand } from './commands/power/power-command.ts';
import { addRackCommand } from './commands/power/rack-command.ts';
import { addRebootCommand } from './commands/power/reboot-command.ts';
import { addStorageCommand } from './commands/storage/storage-command.ts';
import { addCheckCommand } from './commands/upgrade/check-command.ts';
import { addControlCommands } from './commands/upgrade/control-commands.ts';
import { addRollbackCommand } from './commands/upgrade/rollback-command.ts';
import { addUpgradeCommand } from './commands/upgrade/upgrade-command.ts';
import { addVersionCommand } from './commands/version-command.ts';
import type { AddCommand, Cli } from './session/cli.ts';
import { talosconfigCommands, withTalosconfigOptions } from './session/talosconfig-options.ts';
import { timeoutOption } from './session/timeout-option.ts';

/** The function that registers each command, by help heading and command name. */
const groups: Readonly<Record<string, Readonly<Record<string, AddCommand>>>> = {
  Installation: {
    demo: addDemoCommand,
    wizard: addWizardCommand,
    discover: addDiscoverCommand,
    init: addInitCommand,
    adopt: addAdoptCommand,
    validate: addValidateCommand,
    render: addRenderCommand,
    schema: addSchemaCommand,
    assets: addAssetsCommand,
    bundle: addBundleCommand,
    plan: addPlanCommand,
    apply: addApplyCommand,
    up: addUpCommand,
  },
  Inspection: {
    status: addStatusCommand,
    get: addGetCommand,
    describe: addDescribeCommand,
    logs: addLogsCommand,
    diff: addDiffCommand,
    watch: addWatchCommand,
    journal: addJournalCommand,
    support: addSupportCommand,
  },
  'Cluster operations': {
    upgrade: addUpgradeCommand,
    check: addCheckCommand,
    rollback: addRollbackCommand,
    pause: addControlCommands,
    resume: addControlCommands,
    abort: addControlCommands,
    lock: addControlCommands,
    unlock: addControlCommands,
    node: addNodeCommand,
    reset: addResetCommand,
    wipe: addWipeCommand,
    reboot: addRebootCommand,
    power: addPowerCommand,
    rack: addRackCommand,
  },
  'Backup and recovery': {
    recover: addRecoverCommand,
    backup: addBackupCommand,
    drill: addDrillCommand,
    agent: addAgentCommand,
    'cluster-agent': addClusterAgentCommand,
  },
  'Storage, platform and tenants': {
    storage: addStorageCommand,
    'node-agent': addNodeAgentCommand,
    platform: addPlatformCommand,
    tenant: addTenantCommand,
    service: addServiceCommand,
  },
  'Network boot': {
    serve: addServeCommand,
    doctor: addDoctorCommand,
    boot: addBootCommand,
    netboot: addNetbootCommand,
    dhcp: addDhcpCommand,
  },
  Credentials: {
    talosconfig: addAccessCommands,
    kubeconfig: addAccessCommands,
    certs: addCertsCommand,
    secrets: addSecretsCommand,
  },
  Other: {
    version: addVersionCommand,
    completion: addCompletionCommand,
  },
};

/**
 * Builds the CLI with the options that all commands share, without running anything. If `word`, the first argument, is
 * a command, only that command is registered: registering all of them takes as long as running most.
 */
export function createProgram(cli: Cli, version: string, word = ''): Command {
  const { world } = cli;
  const program = new Command('rackwright')
    .description(
      'Install, upgrade and recover bare-metal Talos Linux clusters, and hand off the remaining layers to Flux.',
    )
    .version(version)
    .option('--readonly', 'open the TUI in read-only mode (without a command)')
    .addHelpText('before', 'Run rackwright without a command to open the TUI; press ? there for help.\n')
    // List names only: with their arguments, too little of 80 columns remains for Commander to wrap the descriptions.
    .configureHelp({ subcommandTerm: (command) => command.name() })
    .exitOverride()
    .addHelpText('afterAll', exitCodes)
    .configureOutput({ writeOut: (text) => world.out.write(text), writeErr: (text) => world.err.write(text) });
  const typed = Object.values(groups).find((group) => Object.hasOwn(group, word))?.[word];
  if (typed === undefined) addAll(program, cli);
  else typed(program, cli);
  for (const { command, path } of leafCommands(program)) {
    if (talosconfigCommands.has(path)) withTalosconfigOptions(command);
    command
      .option('-q, --quiet', 'print only errors and requested data')
      .option('-v, --verbose', 'print every event and the underlying causes of errors')
      .addOption(timeoutOption())
      .addHelpText('after', `\nExamples:\n${renderExamples(path)}`);
  }
  program.hook('preAction', (_, command) => {
    const { timeout, ...flags } = command.opts<{ quiet?: true; verbose?: true; timeout?: Millis }>();
    Object.assign(world.talk, flags);
    if (timeout !== undefined) setRequestTimeout(timeout);
  });
  return program;
}

function addAll(program: Command, cli: Cli): void {
  for (const [heading, group] of Object.entries(groups)) {
    program.commandsGroup(`${heading}:`);
    for (const add of new Set(Object.values(group))) add(program, cli);
  }
  // Registered here so that it is listed in the last group.
  program.helpCommand(true);
}

/** Returns the runnable commands, each with its full command path. */
export const leafCommands = (
  command: Command,
  path = '',
): readonly { readonly command: Command; readonly path: string }[] =>
  command.commands
    .filter((one) => one.name() !== 'complete')
    .flatMap((one) => {
      const words = `${path} ${one.name()}`.trim();
      return one.commands.length === 0 ? [{ command: one, path: words }] : leafCommands(one, words);
    });

/** Appended to every help page. docs/exit-codes.md has the details. */
const exitCodes = `\nExit codes: 0 success, 1 failure, 2 changes pending or attention needed,\n3 refused for safety, 4 invalid input, 5 locked by another run, 6 timeout,\n7 unexpected Talos version, 130 interrupted. See docs/exit-codes.md.\n`;
