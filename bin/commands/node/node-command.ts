import { type Command, InvalidArgumentError, Option } from 'commander';
import { jsonText } from '../../../core/values/json-text.ts';
import { type MacAddress, parseMac } from '../../../core/values/mac-address.ts';
import type { AcceptFlags } from '../../actions/node/node-accept.ts';
import type { NodeAddFlags } from '../../actions/node/node-add.ts';
import type { ReleaseFlags } from '../../actions/node/node-release.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collect, parseCount, parseMinutes } from '../../session/parse-options.ts';
import { machineAndRackFile, usualRackFile } from '../../session/rack/rack-file-argument.ts';
import { comparing, searching, serving } from '../../session/rack/rack-flags.ts';

/** `rackwright node accept|add|replace|remove|release`: more machines for a cluster that runs, others for dead ones, and one that was frozen back to it. */
export const addNodeCommand: AddCommand = (program, cli) => {
  const node = program.command('node').description('Machines of a cluster that runs.');
  node
    .command('accept')
    .description('Writes a machine that was only seen so far into the rack file, after it has shown the lines.')
    .argument('<mac>', 'one of its MAC addresses; rackwright get machines has them', parseMacOption)
    .argument('[rack-file]', 'the rack file', usualRackFile)
    .option('--name <name>', 'its name; the next free one when left out')
    .addOption(new Option('--role <role>', 'worker when left out').choices(['controlplane', 'worker']))
    .option('--class <name>', 'a class of the rack file, which has its role and disk')
    .option('--address <address>', 'what it has once it is installed; the one that it has now when left out')
    .option(
      '--disk <key=value>',
      'the disk for Talos, such as serial=S64FNX0R900303; its only one when left out',
      parseDisk,
    )
    .option('--dry-run', 'show the lines and stop; exit code 2', false)
    .option('-y, --yes', 'do not ask', false)
    .option('--state <directory>', 'where the machines that were seen are kept')
    .action(async (mac: MacAddress, path: string, flags: AcceptFlags) => {
      const { nodeAccept } = await import('../../actions/node/node-accept.ts');
      cli.end(await nodeAccept(path, mac, flags, cli.world));
    });
  changing(
    comparing(node.command('add')).argument('[rack-file]', 'the rack file, with the new machines in it', usualRackFile),
  )
    .description('Installs the machines of the rack file that are not in the cluster yet, and lets them join it.')
    .option('--parallel <count>', 'how many machines are installed at once; 20 when left out', parseCount)
    .option('--override <check=reason>', 'go on although this check fails (repeatable)', collect)
    .action(async (path: string, flags: NodeAddFlags) => {
      const { nodeAdd } = await import('../../actions/node/node-add.ts');
      cli.end(await nodeAdd(path, flags, cli));
    });
  changing(comparing(node.command('replace')))
    .description(
      'Takes a dead machine out of the cluster, and installs the one that has its entry in the rack file now.',
    )
    .argument('<machine>', 'its name in the rack file')
    .argument('[rack-file]', 'the rack file, with mac or uuid and disk of the new machine', usualRackFile)
    .option('--keep-storage', 'its disks for data move into the new machine: LINSTOR does not forget it')
    .option('--override <check=reason>', 'go on although this check fails (repeatable)', collect)
    .action(async (first: string, second: string, flags: NodeAddFlags) => {
      const [machine, path] = machineAndRackFile(first, second);
      const { nodeReplace } = await import('../../actions/node/node-replace.ts');
      cli.end(await nodeReplace(path, machine, flags, cli));
    });
  changing(node.command('remove'))
    .description(
      'Takes a machine out of everything that knows it, and wipes its system disk; one that is dead is held instead.',
    )
    .argument('<machine>', 'its name in the rack file')
    .argument('[rack-file]', 'the rack file, with the machine still in it', usualRackFile)
    .action(async (first: string, second: string, flags: NodeAddFlags) => {
      const [machine, path] = machineAndRackFile(first, second);
      const { nodeRemove } = await import('../../actions/node/node-remove.ts');
      cli.end(await nodeRemove(path, machine, flags, cli));
    });
  node
    .command('release')
    .description('Lets a machine boot again that never came up from its disk, or that was removed while it was silent.')
    .argument('<machine>', 'its name in the rack file')
    .argument('[rack-file]', 'the rack file', usualRackFile)
    .requiredOption('--reason <text>', 'what was found and mended, for the journal (required)')
    .option(
      '--mac <address>',
      'which one, when another machine has got the name of one that was removed',
      parseMacOption,
    )
    .option('--state <directory>', 'where the journal is kept')
    .action(async (first: string, second: string, flags: ReleaseFlags) => {
      const [machine, path] = machineAndRackFile(first, second);
      const { nodeRelease } = await import('../../actions/node/node-release.ts');
      cli.end(await nodeRelease(path, machine, flags, cli.world));
    });
};

function parseMacOption(text: string): MacAddress {
  const mac = parseMac(text);
  if (mac === undefined) throw new InvalidArgumentError('must be a MAC address such as 52:54:00:00:00:01');
  return mac;
}

/** `serial=S64F` as the rack file has it. */
function parseDisk(text: string): string {
  const [, key, value = ''] = /^(serial|wwid|model|transport)=(.+)$/.exec(text) ?? [];
  if (key === undefined)
    throw new InvalidArgumentError('must be serial, wwid, model or transport with a value: serial=S64F');
  return `${key}: ${jsonText(value)}`;
}

/** The options of a command that plans, shows, asks and acts. */
export const changing = (command: Command): Command =>
  serving(searching(command))
    .option('--dry-run', 'show the plan and stop; exit code 2 when there is something to do', false)
    .option('-y, --yes', 'do not ask before disks are written; never stands for the loss of data', false)
    .option('--confirm <name>', 'a machine whose data may be lost (repeatable)', collect)
    .option('--retry <step>', 'let a step start again that may have worked before (repeatable)', collect)
    .option('--wait <minutes>', 'how long machines may take to come up; 30 when left out', parseMinutes)
    .addOption(
      new Option('-o, --output <format>', 'how to tell what happens').choices(['text', 'json']).default('text'),
    )
    .option('--no-tui', 'plain lines also on a terminal')
    .option('--state <directory>', 'where the journal and the sealed keys are kept');
