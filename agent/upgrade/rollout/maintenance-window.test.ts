import { describe, expect, it } from 'vitest';
import { isInWindow, parseWindow } from '../../../core/values/time-window.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { waitForMaintenanceWindow } from './maintenance-window.ts';

const at = (hour: number, minute: number) => new Date(2026, 11, 17, hour, minute);
const night = { from: 22 * 60, to: 4 * 60 };
const past = { uncertain: false, confirmed: false };

describe('a maintenance window', () => {
  it('is parsed from two times of day', () => {
    expect(parseWindow('22:00-04:00')).toEqual(night);
    for (const wrong of ['22-4', '24:00-04:00', '22:60-04:00', '22:00-22:00', ''])
      expect(parseWindow(wrong)).toBeUndefined();
  });

  it('may span midnight, and excludes its end time', () => {
    expect([at(22, 0), at(0, 10), at(3, 59)].every((time) => isInWindow(night, time))).toBe(true);
    expect([at(4, 0), at(12, 0), at(21, 59)].some((time) => isInWindow(night, time))).toBe(false);
    expect(isInWindow({ from: 60, to: 120 }, at(1, 30))).toBe(true);
  });

  it('rejects unknown days and time zones', () => {
    for (const wrong of ['Mo 22:00-04:00', 'Mon, 22:00-04:00', 'Mon-Tue-Wed 22:00-04:00', '22:00-04:00 Mars/Olympus'])
      expect(parseWindow(wrong)).toBeUndefined();
  });

  it.each([
    ['Friday night', '2026-12-18T21:00Z', true],
    ['the morning after it opened on Monday', '2026-12-22T02:59Z', true],
    ['Friday morning, because it did not open on Thursday', '2026-12-18T01:00Z', false],
    ['Tuesday night', '2026-12-22T21:00Z', false],
    ['21:00 in winter', '2026-12-18T20:00Z', false],
    ['the same UTC time in summer', '2026-07-17T20:00Z', true],
  ])('with days and a time zone, on %s', (_when, time, isOpen) => {
    expect(isInWindow(parseWindow('Fri-Mon 22:00-04:00 Europe/Berlin')!, new Date(time))).toBe(isOpen);
  });

  it('blocks a machine that has not started, but not one that has', async () => {
    const step = (wasStarted: boolean) =>
      waitForMaintenanceWindow({
        name: 'w-1',
        after: [],
        window: night,
        clock: { now: () => at(12, 0) },
        wasStarted: () => wasStarted,
      });
    const { signal } = new AbortController();
    expect(await step(false).check(past, signal)).toEqual({ kind: 'blocked', reason: mentioning('22:00') });
    expect(await step(true).check(past, signal)).toEqual({ kind: 'done' });
  });
});
