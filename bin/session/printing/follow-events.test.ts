import { describe, expect, it } from 'vitest';
import type { StampedEvent } from '../../../core/event.ts';
import { MemoryFiles } from '../../../test/fakes/memory-files.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { eventLogPath, recordEvents } from '../record-events.ts';
import { followEvents } from './follow-events.ts';

const at = '2026-01-01T00:00:00.000Z';
const started = (command: string): StampedEvent => ({ type: 'run.started', command, rack: 'r', machines: [], at });
const done = (step: string): StampedEvent => ({ type: 'step.done', step, title: step, alreadyDone: false, at });
const finished: StampedEvent = { type: 'run.finished', outcome: 'handed off', exitCode: 0, at };
const path = eventLogPath('/state');

function setUp(isAlive: () => boolean) {
  const files = new MemoryFiles();
  const leaving = new AbortController();
  const follow = () =>
    followEvents({
      path,
      files,
      clock: new VirtualClock(),
      isAlive: async () => isAlive(),
      signal: leaving.signal,
    });
  return { files, follow, leave: () => leaving.abort() };
}

describe('followEvents', () => {
  it('yields the last run from its start, then new events, and ends with the run', async () => {
    const { files, follow } = setUp(() => true);
    const log = await recordEvents('/state', files);
    for (const event of [started('first'), finished, started('second'), done('a')]) log.note(event);
    await log.close();
    const seen: string[] = [];
    for await (const event of follow()) {
      seen.push(event.type === 'run.started' ? event.command : event.type);
      if (event.type === 'step.done' && event.step === 'a') {
        log.note(done('b'));
        log.note(finished);
      }
    }
    expect(seen).toEqual(['second', 'step.done', 'step.done', 'run.finished']);
  });

  it('yields a finished run without waiting for another', async () => {
    const { files, follow } = setUp(() => false);
    const log = await recordEvents('/state', files);
    for (const event of [started('only'), done('a'), finished]) log.note(event);
    await log.close();
    expect(await Array.fromAsync(follow())).toHaveLength(3);
  });

  it('yields all events and ends when the writer was killed', async () => {
    let isAlive = true;
    const { files, follow } = setUp(() => isAlive);
    const log = await recordEvents('/state', files);
    log.note(started('killed'));
    await log.close();
    const seen: StampedEvent[] = [];
    for await (const event of follow()) {
      seen.push(event);
      if (seen.length > 1) continue;
      log.note(done('a'));
      await log.close();
      isAlive = false;
    }
    expect(seen.map(({ type }) => type)).toEqual(['run.started', 'step.done']);
  });

  it('skips a partial line left by a crash, and yields nothing for a rack without runs', async () => {
    const nothing = setUp(() => false);
    expect(await Array.fromAsync(nothing.follow())).toEqual([]);
    const { files, follow } = setUp(() => false);
    await files.appendDurably(path, `${JSON.stringify(started('crashed'))}\n{"type":"step.do`);
    const log = await recordEvents('/state', files);
    for (const event of [started('again'), finished]) log.note(event);
    await log.close();
    expect((await Array.fromAsync(follow()))[0]).toMatchObject({ command: 'again' });
  });

  it('continues across several reads and after the log is rewritten', async () => {
    const { files, follow, leave } = setUp(() => true);
    const long = 'x'.repeat(700_000);
    for (const event of [started('long'), done(long), done(long)]) {
      await files.appendDurably(path, `${JSON.stringify(event)}\n`);
    }
    const seen: string[] = [];
    for await (const event of follow()) {
      seen.push(event.type);
      if (seen.length === 3) await files.writeAtomically(path, `${JSON.stringify(started('new'))}\n`, 0o600);
      if (seen.length === 4) leave();
    }
    expect(seen).toEqual(['run.started', 'step.done', 'step.done', 'run.started']);
  });
});

describe('recordEvents', () => {
  it('stays bounded under traffic from unknown machines, and yields each run event once', async () => {
    const { files, follow } = setUp(() => true);
    const log = await recordEvents('/state', files, { maxBytes: 10_000 });
    const timed = (event: StampedEvent, second: number) => ({ ...event, at: new Date(second * 1000).toISOString() });
    log.note(timed(started('served'), 0));
    log.note(timed(done('a'), 1));
    const seen: string[] = [];
    let largest = 0;
    for await (const event of follow()) {
      if (event.type.startsWith('run') || event.type.startsWith('step')) seen.push(event.type);
      if (event.type !== 'step.done' || event.step !== 'a') continue;
      for (let number = 2; number < 70; number += 1) {
        log.note(timed({ type: 'packet.dropped', from: 'x'.repeat(500), reason: 'a flood', at }, number));
        await new Promise(setImmediate);
        largest = Math.max(largest, (await files.open(path))?.sizeBytes ?? 0);
      }
      log.note(timed(done('b'), 70));
      log.note(timed(finished, 71));
    }
    expect(seen).toEqual(['run.started', 'step.done', 'step.done', 'run.finished']);
    expect(largest).toBeLessThanOrEqual(10_000);
  });

  it('is dropped silently when the disk is full, so that the run continues', async () => {
    const files = new MemoryFiles();
    files.appendDurably = () => Promise.reject(new Error('no space left on device'));
    const log = await recordEvents('/state', files);
    log.note(done('a'));
    await log.close();
    log.note(done('b'));
    await expect(log.close()).resolves.toBeUndefined();
  });
});
