import { once } from 'node:events';
import { describe, expect, it } from 'vitest';
import { millis } from '../../core/values/millis.ts';
import { SharedTimer } from './shared-timer.ts';

const timer = new SharedTimer();
const ringOf = (span: number) => new Promise<void>((resolve) => void timer.schedule(millis(span), resolve));

describe('SharedTimer', () => {
  it('fires every callback, including one added later, and never early', async () => {
    const before = performance.now();
    const first = ringOf(20).then(() => performance.now());
    await once(AbortSignal.timeout(8), 'abort');
    const between = performance.now();
    const second = ringOf(20).then(() => performance.now());
    expect((await first) - before).toBeGreaterThanOrEqual(19);
    expect((await second) - between).toBeGreaterThanOrEqual(19);
  });

  it('skips cancelled callbacks and works again after becoming idle', async () => {
    const rung: string[] = [];
    timer.schedule(millis(5), () => rung.push('taken back'))();
    timer.schedule(millis(5), () => rung.push('stayed'));
    await ringOf(5);
    await ringOf(5);
    expect(rung).toEqual(['stayed']);
  });
});
