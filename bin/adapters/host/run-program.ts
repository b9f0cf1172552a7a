import type { RunProgram } from '../../../core/ports.ts';
import type { Caller } from './find-caller.ts';

/** Starts programs with the rights of the person who called: what a rack file names is not root's to run for others. */
export const runProgramFor =
  (caller: Caller | undefined): RunProgram =>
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
    // One that could not be started has printed nothing.
    return {
      exitCode,
      output: all === '' && result.failed && exitCode === undefined ? (result.shortMessage ?? '') : all,
    };
  };
