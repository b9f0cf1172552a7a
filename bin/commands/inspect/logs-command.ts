import { InvalidArgumentError } from 'commander';
import type { LogsFlags } from '../../actions/inspect/logs.ts';
import type { AddCommand } from '../../session/cli.ts';
import { machineAndRackFile, usualRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright logs`: what a machine says of itself. */
export const addLogsCommand: AddCommand = (program, { world, end }) => {
  program
    .command('logs')
    .description('Prints the log of a machine: its kernel and Talos, or one of its services, such as etcd or kubelet.')
    .argument('<machine>', 'its name in the rack file')
    .argument('[rack-file]', 'the rack file of the cluster', usualRackFile)
    .option('-f, --follow', 'go on with what comes, until Ctrl-C', false)
    .option('--service <name>', 'the log of this service')
    .option('--tail <lines>', 'only the last so many lines of a log that is not followed', parseLines, -1)
    .option('--state <directory>', 'where the journal and the sealed keys are kept')
    .action(async (first: string, second: string, flags: LogsFlags) => {
      const { logs } = await import('../../actions/inspect/logs.ts');
      end(await logs(...machineAndRackFile(first, second), flags, world));
    });
};

function parseLines(text: string): number {
  const lines = Number(text);
  if (!Number.isInteger(lines) || lines < 0) throw new InvalidArgumentError('must be a number of lines');
  return lines;
}
