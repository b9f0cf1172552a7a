import { readFile } from 'node:fs/promises';
import { expect } from 'vitest';
import type { StampedEvent } from '../../../core/event.ts';
import { expectExit } from './expect-exit.ts';
import { killPoints } from './sampling.ts';
import type { CommandRun, TestRack } from './start-test-rack.ts';

export interface RunbookOptions {
  /** The names that the operator types when prompted. */
  readonly types?: readonly string[];
  /** The fault code that the last command may end with, which the operator has to fix. */
  readonly leftWith?: string;
  readonly onEvent?: (event: StampedEvent) => void;
}

/**
 * Runs the commands of a page in docs/runbooks verbatim, with flags that answer the prompts. Each command is killed
 * after new journal records and run again until it finishes. Returns the problem kinds that were found.
 */
export async function followRunbook(
  testRack: TestRack,
  page: string,
  { types = [], leftWith, onEvent = () => undefined }: RunbookOptions = {},
): Promise<readonly string[]> {
  const text = await readFile(`docs/runbooks/${page}.md`, 'utf8');
  const commands = [...text.matchAll(/^ {4}rackwright ([^#\n]+)/gm)].map(([, words = '']) => words.trim().split(' '));
  expect(commands).not.toEqual([]);
  const answers = ['--yes', ...types.flatMap((name) => ['--confirm', name])];
  const found = new Set<string>();
  for (const argv of commands) {
    if (argv.includes('--dry-run')) {
      const before = await testRack.journal();
      expectExit(await testRack.run(argv), 2);
      expect(await testRack.journal()).toEqual(before);
      continue;
    }
    const { first, every } = killPoints(`runbook ${page}`, 12);
    let killAfter = first;
    let run: CommandRun;
    do {
      run = await testRack.run([...argv, ...answers], { killAfter, countsOnlyNewRecords: true, onEvent });
      killAfter = every;
      for (const event of run.events) if (event.type === 'trouble.found') found.add(event.kind);
    } while (run.signal === 'SIGKILL');
    if (leftWith === undefined || run.exitCode === 0) expectExit(run, 0);
    else expectExit(run, 3, leftWith);
  }
  return [...found];
}
