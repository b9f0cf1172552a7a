import type { RunProgram } from '../../../core/ports.ts';
import type { SudoUser } from './find-sudo-user.ts';

/** Runs programs as the user who invoked sudo, so that a program named in a rack file does not run as root. */
export const runProgramFor =
  (caller: SudoUser | undefined): RunProgram =>
  async ({ argv: [program = '', ...args], directory, input, env, onOutput }, signal) => {
    const { execa } = await import('execa');
    const rights = caller === undefined ? {} : { uid: caller.uid, gid: caller.gid };
    const child = execa(program, args, {
      ...{ reject: false, all: true, cancelSignal: signal, forceKillAfterDelay: 2000 },
      ...(directory === undefined ? {} : { cwd: directory }),
      ...(input === undefined ? { stdin: 'pipe' } : { input }),
      buffer: { stdout: onOutput === undefined },
      env: { ...(caller && { HOME: caller.home }), ...env },
      ...rights,
    });
    const answer = (text: string) => void child.stdin.write(text);
    if (onOutput !== undefined) child.stdout.setEncoding('utf8').on('data', (text: string) => onOutput(text, answer));
    const result = await child;
    const { exitCode, all } = result;
    // A program that failed to start has no output, so report the spawn error.
    return {
      exitCode,
      output: all === '' && result.failed && exitCode === undefined ? (result.shortMessage ?? '') : all,
    };
  };
