import type { ControlFlags } from '../../actions/upgrade/control-run.ts';
import type { AddCommand } from '../../session/cli.ts';
import { parseReason } from '../../session/parse-options.ts';
import { defaultRackFile, machineAndRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright pause|resume|abort|lock|unlock`: sends a control request to a rack's run from another terminal. */
export const addControlCommands: AddCommand = (program, { world, end }) => {
  const send = async (
    path: string,
    requestKind: 'pause' | 'resume' | 'abort' | 'lock' | 'unlock',
    flags: ControlFlags,
  ) => {
    const { controlRun } = await import('../../actions/upgrade/control-run.ts');
    end(await controlRun(path, requestKind, flags, world));
  };
  const forRun = (name: 'pause' | 'resume' | 'abort', about: string) =>
    program
      .command(name)
      .description(about)
      .argument('[rack-file]', 'path to the rack file', defaultRackFile)
      .option('--state <directory>', 'state directory (journal)')
      .action((path: string, flags: ControlFlags) => send(path, name, flags));
  forRun('pause', 'Pause operations on a rack until rackwright resume; machines in progress finish first').option(
    '--reason <text>',
    'reason shown to other operators',
    parseReason,
  );
  forRun('resume', 'Resume paused operations');
  forRun('abort', 'Stop the active run at its next safe point, like Ctrl-C in its terminal');
  const forMachine = (name: 'lock' | 'unlock', about: string) =>
    program
      .command(name)
      .description(about)
      .argument('<machine>', 'machine name')
      .argument('[rack-file]', 'path to the rack file', defaultRackFile)
      .option('--state <directory>', 'state directory (journal)')
      .action(async (first: string, second: string, flags: ControlFlags) => {
        const [machine, path] = await machineAndRackFile(first, second, world);
        return send(path, name, { ...flags, machine });
      });
  forMachine('lock', 'Exclude a machine from all operations until rackwright unlock').requiredOption(
    '--reason <text>',
    'reason shown to other operators (required)',
    parseReason,
  );
  forMachine('unlock', 'Allow operations on a locked machine again');
};
