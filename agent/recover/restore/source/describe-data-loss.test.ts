import { expect, it } from 'vitest';
import { mentions } from '../../../../test/fakes/mentions.ts';
import { describeDataLoss } from './describe-data-loss.ts';

const takenAt = '2026-12-17T03:00:00Z';
const content = { revision: 7, keys: 1, totalKeys: 1, members: [], sizeBytes: 1 };
const lost = (more: object) =>
  describeDataLoss({ path: '/a', takenAt, content: { ...content, ...more } }, Date.parse(takenAt));

it("measures from the snapshot's last write, not from when it was taken", () => {
  expect(lost({ knowsUntil: '2026-12-10T03:00:00Z' })).toMatch(mentions('2026-12-10T03:00:00Z', 168));
});

it("warns that more may be lost if the snapshot's last write is unknown", () => {
  expect(lost({})).toMatch(mentions('2026-12-17T03:00:00Z', 0));
  expect(lost({})).not.toBe(lost({ knowsUntil: '2026-12-17T03:00:00Z' }));
});
