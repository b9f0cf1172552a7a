import { expect, it } from 'vitest';
import { isInForeground } from './interrupt-key.ts';

it('detects the foreground process group for any program name', () => {
  expect(isInForeground('926 (node) R 820 820 700 34816 820 4194304 98')).toBe(true);
  expect(isInForeground('926 (a) 1 2 (b)) S 820 926 700 34816 820 4194304 98')).toBe(false);
  expect(isInForeground('926 (node) R 820 820 700 0 -1 4194304 98')).toBe(false);
  expect(isInForeground('')).toBe(false);
});
