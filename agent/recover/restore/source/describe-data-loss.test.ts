import { expect, it } from 'vitest';
import { describeDataLoss } from './describe-data-loss.ts';

const takenAt = '2026-12-17T03:00:00Z';
const content = { revision: 7, keys: 1, totalKeys: 1, members: [], sizeBytes: 1 };
const lost = (more: object) =>
  describeDataLoss({ path: '/a', takenAt, content: { ...content, ...more } }, Date.parse(takenAt));

it("measures from the snapshot's last write, not from when it was taken", () => {
  expect(lost({ knowsUntil: '2026-12-10T03:00:00Z' })).toContain('after 2026-12-10T03:00:00Z (168 hours ago)');
});

it("warns that more may be lost if the snapshot's last write is unknown", () => {
  expect(lost({})).toContain('(0 minutes ago), and any that the source member had missed before then');
});
