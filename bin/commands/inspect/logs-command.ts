import { InvalidArgumentError } from 'commander';
import type { LogsFlags } from '../../actions/inspect/logs.ts';
import type { AddCommand } from '../../session/cli.ts';
import { defaultRackFile, machineAndRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright logs`: prints a machine's kernel or service log. */
export const addLogsCommand: AddCommand = (program, { world, end }) => {
  program
    .command('logs')
    .description('Print the kernel and Talos log of a machine, or the log of a service such as etcd or kubelet')
    .argument('<machine>', 'machine name')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('-f, --follow', 'stream the log until Ctrl-C', false)
    .option('--service <name>', 'print the log of this Talos service')
    .option('--tail <lines>', 'number of recent lines to print when not following; -1 prints all', parseLines, -1)
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .action(async (first: string, second: string, flags: LogsFlags) => {
      const { logs } = await import('../../actions/inspect/logs.ts');
      end(await logs(...(await machineAndRackFile(first, second, world)), flags, world));
    });
};

function parseLines(text: string): number {
  const lines = Number(text);
  if (!Number.isInteger(lines) || lines < 0) throw new InvalidArgumentError('must be a number of lines');
  return lines;
}
