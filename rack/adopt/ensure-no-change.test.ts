import { expect, it } from 'vitest';
import { changedKeys } from './ensure-no-change.ts';

const summary = 'Dry run summary:\nApplied configuration without a reboot (skipped in dry-run).\nConfig diff:\n\n';

it('finds no key if Talos reports no change', () => {
  expect(changedKeys(`${summary}No changes.`)).toEqual([]);
});

it('names the changed keys without their values', () => {
  expect(
    changedKeys(`${summary}--- a\n+++ b\n@@ -1 +1 @@\n     type: worker\n-    token: old\n+    token: new\n`),
  ).toEqual(['token']);
});

it('does not take an answer that it cannot read for no change', () => {
  expect(changedKeys('')).toHaveLength(1);
});
