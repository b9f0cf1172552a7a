import { expect, it } from 'vitest';
import { unifiedDiff } from './unified-diff.ts';

it('matches the Talos dry-run diff for three added lines', () => {
  const before = [
    'a',
    'kind: TimeSyncConfig',
    'enabled: true',
    'bootTimeout: 2m0s',
    '---',
    'apiVersion: v1alpha1',
    'kind: X',
    'z',
  ];
  const after = before.toSpliced(4, 0, 'ntp:', '    servers:', '        - 10.99.0.1');
  expect(unifiedDiff(`${before.join('\n')}\n`, `${after.join('\n')}\n`)).toBe(
    `--- a
+++ b
@@ -2,6 +2,9 @@
 kind: TimeSyncConfig
 enabled: true
 bootTimeout: 2m0s
+ntp:
+    servers:
+        - 10.99.0.1
 ---
 apiVersion: v1alpha1
 kind: X
`,
  );
  expect(unifiedDiff('a\n', 'a\n')).toBe('');
  expect(unifiedDiff('a\na\n', 'a\n')).toContain('-a\n');
});
