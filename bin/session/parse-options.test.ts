import { expect, it } from 'vitest';
import { collectGate } from './parse-options.ts';

it.each(['machine-healthy', 'machine-well'])('--override %s names the same gate', (name) => {
  expect(collectGate(`${name}=a test`)).toEqual([['machine-well', 'a test']]);
});
