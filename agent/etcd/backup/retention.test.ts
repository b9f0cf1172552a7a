import { expect, it } from 'vitest';
import { backupsPastRetention } from './retention.ts';

const backups = ['2026-03-10', '2026-03-09', '2026-03-01', '2026-01-01'].map((day) => ({
  takenAt: `${day}T06:00:00Z`,
}));
const gone = (retention: Parameters<typeof backupsPastRetention>[1], taken = 0) =>
  backupsPastRetention(backups, retention, backups[taken]?.takenAt ?? '').map(({ takenAt }) => takenAt.slice(0, 10));

it('retains a backup by count or by age, and retains all without a rule', () => {
  expect(gone({})).toEqual([]);
  expect(gone({ count: 2 })).toEqual(['2026-03-01', '2026-01-01']);
  expect(gone({ days: 5 })).toEqual(['2026-03-01', '2026-01-01']);
  expect(gone({ count: 3, days: 5 })).toEqual(['2026-01-01']);
  expect(gone({ count: 1, days: 400 })).toEqual([]);
});

it('never deletes a backup dated later than the one just verified', () => {
  expect(gone({ count: 1 }, 2)).toEqual(['2026-01-01']);
  expect(gone({ count: 1 }, 3)).toEqual([]);
});
