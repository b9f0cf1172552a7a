import { describe, expect, it } from 'vitest';
import { millis } from '../../core/values/millis.ts';
import { CallDeadline, type DeadlineMode } from './call-deadline.ts';
import { SharedTimer } from './shared-timer.ts';

const channel = { timer: new SharedTimer(), closing: new AbortController().signal };

/** Waits on the timer of the calls, so that a busy computer delays both alike. */
async function threeDeadlinesLater(): Promise<void> {
  for (let passed = 0; passed < 3; passed++)
    await new Promise<void>((resolve) => void channel.timer.schedule(millis(5), resolve));
}

function start(mode: DeadlineMode, signal?: AbortSignal) {
  const cancelled: string[] = [];
  const end = new CallDeadline({ deadline: millis(5), ...(signal === undefined ? {} : { signal }) }, mode, channel);
  end.attach({ cancel: () => cancelled.push('cancelled') });
  return { end, cancelled };
}

describe('CallDeadline', () => {
  it.each(['answer', 'silence', 'first'] as const)('cancels a call that gets no response (%s)', async (mode) => {
    const { end, cancelled } = start(mode);
    await threeDeadlinesLater();
    expect([end.ended, cancelled]).toEqual(['deadline', ['cancelled']]);
  });

  it('lets an endless stream stay idle after its first message', async () => {
    const { end, cancelled } = start('first');
    end.pauseIdleTimeout();
    end.resumeIdleTimeout();
    await threeDeadlinesLater();
    expect([end.ended, cancelled]).toEqual([undefined, []]);
  });

  it('cancels a stream that stalls after a message', async () => {
    const { end, cancelled } = start('silence');
    end.pauseIdleTimeout();
    end.resumeIdleTimeout();
    await threeDeadlinesLater();
    expect([end.ended, cancelled]).toEqual(['deadline', ['cancelled']]);
  });

  it('does not count time that the caller spends on a message', async () => {
    const { end, cancelled } = start('silence');
    end.pauseIdleTimeout();
    await threeDeadlinesLater();
    expect([end.ended, cancelled]).toEqual([undefined, []]);
    end.close();
  });

  it('allows a full deadline after the caller resumes waiting', () => {
    const rings: (() => void)[] = [];
    const timer = { schedule: (_: number, callback: () => void) => (rings.push(callback), () => undefined) };
    const end = new CallDeadline({}, 'silence', { ...channel, timer });
    end.attach({ cancel: () => undefined });
    end.pauseIdleTimeout();
    rings.shift()?.();
    // The caller resumes waiting during the second deadline period.
    end.resumeIdleTimeout();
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
