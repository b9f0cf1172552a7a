import { PassThrough } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { seconds } from '../../../core/values/millis.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import type { Verbosity } from '../world.ts';
import { showProgress } from './show-progress.ts';

/** What standard error shows during work that takes this many seconds. */
async function shown(duration: number, isTTY: boolean, talk: Verbosity = {}): Promise<string> {
  const [clock, err] = [new VirtualClock(), Object.assign(new PassThrough(), { isTTY })];
  const work = showProgress({ clock, err, talk, env: { TERM: 'xterm' } }, 'Reading', async (onProgress) => {
    onProgress?.(3, 10);
    await clock.sleep(seconds(duration));
  });
  await work;
  return String(err.read() ?? '');
}

describe('showProgress', () => {
  it('draws one line on a terminal after two seconds, and erases it', async () => {
    expect(await shown(2.1, true)).toBe('\r\u001B[KReading: 3 of 10\r\u001B[K');
  });

  it('prints lines to a pipe with --verbose', async () => {
    expect(await shown(8, false, { verbose: true })).toBe('Reading: 3 of 10\nReading: 3 of 10\n');
  });

  it('prints nothing for short work, to a pipe, or with --quiet', async () => {
    expect([await shown(1.9, true), await shown(9, false), await shown(9, true, { quiet: true })]).toEqual([
      '',
      '',
      '',
    ]);
  });
});
