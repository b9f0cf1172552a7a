import { CommanderError } from 'commander';
import type { ExitCode } from '../core/fault.ts';
import { setRequestTimeout } from '../core/values/timeout-scale.ts';
import about from '../package.json' with { type: 'json' };
import { createProgram } from './create-program.ts';
import type { Cli } from './session/cli.ts';
import { isInteractiveTerminal } from './session/is-interactive-terminal.ts';
import { defaultActivity } from './session/printing/default-activity.ts';
import { ProgressLine } from './session/printing/progress-line.ts';
import { quoteArgument } from './session/printing/quote-argument.ts';
import { timeoutFromEnvironment } from './session/timeout-option.ts';
import type { World } from './session/world.ts';

/** Runs one command line and returns its exit code (docs/exit-codes.md). Usage errors exit with 4. */
export async function runCli(argv: readonly string[], world: World): Promise<ExitCode> {
  let exitCode: ExitCode = 0;
  const cli: Cli = {
    world,
    typed: ['rackwright', ...argv].map(quoteArgument).join(' '),
    end: (code) => {
      exitCode = code;
    },
  };
  try {
    setRequestTimeout(timeoutFromEnvironment(world.env));
  } catch (thrown) {
    if (!(thrown instanceof CommanderError)) throw thrown;
    world.err.write(`error: RACKWRIGHT_TIMEOUT ${thrown.message}\n`);
    return 4;
  }
  let progress: ProgressLine | undefined;
  try {
    if (argv.every((word) => word === '--readonly') && isInteractiveTerminal(world)) {
      const { runTui } = await import('./tui/run-tui.ts');
      return await runTui({ readonly: argv.length > 0 }, world);
    }
    await createProgram(cli, about.version, argv[0])
      .hook('preAction', (_, command) => {
        progress = ProgressLine.open(world, defaultActivity(command));
      })
      .parseAsync(argv, { from: 'user' });
    return exitCode;
  } catch (thrown) {
    if (!(thrown instanceof CommanderError)) throw thrown;
    return thrown.exitCode === 0 ? 0 : 4;
  } finally {
    progress?.close();
  }
}
