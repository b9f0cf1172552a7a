import { once } from 'node:events';
import { describe, expect, it } from 'vitest';
import { millis } from '../../core/values/millis.ts';
import { CallEnd, type Patience } from './call-end.ts';
import { SharedAlarm } from './shared-alarm.ts';

/** Waits well past three 5 ms deadlines. */
const threeDeadlinesLater = () => once(AbortSignal.timeout(200), 'abort');

const channel = { alarm: new SharedAlarm(), closing: new AbortController().signal };

function start(patience: Patience, signal?: AbortSignal) {
  const cancelled: string[] = [];
  const end = new CallEnd({ deadline: millis(5), ...(signal === undefined ? {} : { signal }) }, patience, channel);
  end.cancels({ cancel: () => cancelled.push('cancelled') });
  return { end, cancelled };
}

describe('CallEnd', () => {
  it.each(['answer', 'silence', 'first'] as const)('cancels a call that gets no response (%s)', async (patience) => {
    const { end, cancelled } = start(patience);
    await threeDeadlinesLater();
    expect([end.ended, cancelled]).toEqual(['deadline', ['cancelled']]);
  });

  it('lets an endless stream stay idle after its first message', async () => {
    const { end, cancelled } = start('first');
    end.hears();
    end.waits();
    await threeDeadlinesLater();
    expect([end.ended, cancelled]).toEqual([undefined, []]);
  });

  it('cancels a stream that stalls after a message', async () => {
    const { end, cancelled } = start('silence');
    end.hears();
    end.waits();
    await threeDeadlinesLater();
    expect([end.ended, cancelled]).toEqual(['deadline', ['cancelled']]);
  });

  it('does not count time that the caller spends on a message', async () => {
    const { end, cancelled } = start('silence');
    end.hears();
    await threeDeadlinesLater();
    expect([end.ended, cancelled]).toEqual([undefined, []]);
    end.close();
  });

  it('allows a full deadline after the caller resumes waiting', () => {
    const rings: (() => void)[] = [];
    const alarm = { ringAfter: (_: number, ring: () => void) => (rings.push(ring), () => undefined) };
    const end = new CallEnd({}, 'silence', { ...channel, alarm });
    end.cancels({ cancel: () => undefined });
    end.hears();
    rings.shift()?.();
    // The caller resumes waiting during the second deadline period.
    end.waits();
    rings.shift()?.();
    expect([end.ended, rings.length]).toEqual([undefined, 1]);
    rings.shift()?.();
    expect(end.ended).toBe('deadline');
  });

  it('cancels on abort, including a call that starts later, but not a finished one', () => {
    const leave = new AbortController();
    const running = start('answer', leave.signal);
    const over = start('answer', leave.signal);
    over.end.close();
    leave.abort();
    expect([running.end.ended, running.cancelled, over.cancelled]).toEqual(['signal', ['cancelled'], []]);
    expect(start('answer', leave.signal).cancelled).toEqual(['cancelled']);
  });
});
