import { type Command, InvalidArgumentError, Option } from 'commander';
import { type MacAddress, parseMac } from '../../../core/values/mac-address.ts';
import { safeJson } from '../../../core/values/safe-json.ts';
import type { AcceptFlags } from '../../actions/node/node-accept.ts';
import type { NodeAddFlags } from '../../actions/node/node-add.ts';
import type { ReleaseFlags } from '../../actions/node/node-release.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collect, parseCount, parseMinutes } from '../../session/parse-options.ts';
import { bundleOption } from '../../session/rack/bundle-option.ts';
import { defaultRackFile, machineAndRackFile } from '../../session/rack/rack-file-argument.ts';
import {
  withFingerprintOption,
  withOutageOption,
  withSearchOptions,
  withServeOptions,
} from '../../session/rack/rack-flags.ts';

/** `rackwright node accept|add|replace|remove|release`: manages the nodes of a running cluster. */
export const addNodeCommand: AddCommand = (program, cli) => {
  const node = program.command('node').description('Add, replace and remove nodes of a running cluster');
  node
    .command('accept')
    .description('Add a discovered machine to the rack file, after showing the new entry')
    .argument('<mac>', 'any MAC address of the machine (see rackwright get machines)', parseMacOption)
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--name <name>', 'machine name (default: the next free name)')
    .addOption(new Option('--role <role>', 'machine role (default: worker)').choices(['controlplane', 'worker']))
    .option('--class <name>', 'class in the rack file that provides the role and disk')
    .option('--address <address>', 'IP address after installation (default: the current address)')
    .option('--disk <key=value>', 'install disk, e.g. serial=S64FNX0R900303 (default: the only disk)', parseDisk)
    .option('--dry-run', 'show the entry without writing it; exits with 2', false)
    .option('-y, --yes', 'skip the confirmation prompt', false)
    .option('--state <directory>', 'state directory (inventory of discovered machines)')
    .action(async (mac: MacAddress, path: string, flags: AcceptFlags) => {
      const { nodeAccept } = await import('../../actions/node/node-accept.ts');
      cli.end(await nodeAccept(path, mac, flags, cli.world));
    });
  withPlanOptions(
    withFingerprintOption(node.command('add')).argument(
      '[rack-file]',
      'path to the rack file that lists the new machines',
      defaultRackFile,
    ),
  )
    .description('Install the machines of the rack file that are not yet in the cluster, and join them')
    .addOption(bundleOption())
    .option('--parallel <count>', 'number of machines to install in parallel (default: 20)', parseCount)
    .option('--override <check=reason>', 'override a failed preflight check, with a reason (repeatable)', collect)
    .action(async (path: string, flags: NodeAddFlags) => {
      const { nodeAdd } = await import('../../actions/node/node-add.ts');
      cli.end(await nodeAdd(path, flags, cli));
    });
  withPlanOptions(withOutageOption(withFingerprintOption(node.command('replace'))))
    .description('Remove a dead node from the cluster and install the machine that now has its rack file entry')
    .argument('<machine>', 'machine name')
    .argument(
      '[rack-file]',
      'path to the rack file, with the mac or uuid and the disk of the new machine',
      defaultRackFile,
    )
    .addOption(bundleOption())
    .option('--keep-storage', 'keep the node in LINSTOR because its data disks move to the new machine')
    .option('--override <check=reason>', 'override a failed preflight check, with a reason (repeatable)', collect)
    .action(async (first: string, second: string, flags: NodeAddFlags) => {
      const [machine, path] = await machineAndRackFile(first, second, cli.world);
      const { nodeReplace } = await import('../../actions/node/node-replace.ts');
      cli.end(await nodeReplace(path, machine, flags, cli));
    });
  withPlanOptions(withOutageOption(node.command('remove')))
    .description('Remove a node from the cluster and wipe its system disk; a dead machine is held instead of wiped')
    .argument('<machine>', 'machine name')
    .argument('[rack-file]', 'path to the rack file, which must still list the machine', defaultRackFile)
    .action(async (first: string, second: string, flags: NodeAddFlags) => {
      const [machine, path] = await machineAndRackFile(first, second, cli.world);
      const { nodeRemove } = await import('../../actions/node/node-remove.ts');
      cli.end(await nodeRemove(path, machine, flags, cli));
    });
  node
    .command('release')
    .description('Release a held machine that failed to boot from disk or was removed while unreachable')
    .argument('<machine>', 'machine name')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .requiredOption('--reason <text>', 'cause and fix, recorded in the journal (required)')
    .option(
      '--mac <address>',
      'MAC address to release, if another machine has taken the name of a removed one',
      parseMacOption,
    )
    .option('--state <directory>', 'state directory (journal)')
    .action(async (first: string, second: string, flags: ReleaseFlags) => {
      const [machine, path] = await machineAndRackFile(first, second, cli.world);
      const { nodeRelease } = await import('../../actions/node/node-release.ts');
      cli.end(await nodeRelease(path, machine, flags, cli.world));
    });
};

function parseMacOption(text: string): MacAddress {
  const mac = parseMac(text);
  if (mac === undefined) throw new InvalidArgumentError('must be a MAC address such as 52:54:00:00:00:01');
  return mac;
}

/** Converts `serial=S64F` to rack file syntax. */
function parseDisk(text: string): string {
  const [, key, value = ''] = /^(serial|wwid|model|transport)=(.+)$/.exec(text) ?? [];
  if (key === undefined)
    throw new InvalidArgumentError('must be KEY=VALUE with the key serial, wwid, model or transport, e.g. serial=S64F');
  return `${key}: ${safeJson(value)}`;
}

/** Adds the options of commands that show a plan, prompt and run it. */
export const withPlanOptions = (command: Command): Command =>
  withServeOptions(withSearchOptions(command))
    .option('--dry-run', 'show the plan without running it; exits with 2 if there are changes', false)
    .option('-y, --yes', 'skip the confirmation prompt; data loss still requires --confirm', false)
    .option('--confirm <name>', 'accept data loss on this machine (repeatable)', collect)
    .option('--retry <step>', 're-run a non-idempotent step whose outcome is unknown (repeatable)', collect)
    .option('--wait <minutes>', 'how long to wait for machines to come up (default: 30)', parseMinutes)
    .addOption(new Option('-o, --output <format>', 'output format').choices(['text', 'json']).default('text'))
    .option('--no-tui', 'print plain lines instead of the TUI')
    .option('--state <directory>', 'state directory (journal and encrypted secrets)');
