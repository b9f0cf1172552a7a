import { totalmem } from 'node:os';
import { expect, it } from 'vitest';
import { readSystemInfo } from './read-system-info.ts';

it('reports the memory of this host, and no placeholder for an unknown field', async () => {
  const info = await readSystemInfo();
  expect(info.memoryBytes).toBe(totalmem());
  expect(Object.values(info).filter((value) => value === '' || value === '-')).toEqual([]);
});
