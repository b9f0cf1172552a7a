import { afterAll, beforeAll, expect, it } from 'vitest';
import { millis } from '../../../core/values/millis.ts';
import { type LoneNode, startLoneNode } from '../../lone-node.fixture.ts';
import { usageCalls } from './usage-calls.ts';

let lone: LoneNode;
beforeAll(async () => {
  lone = await startLoneNode({ net: 110, talosVersion: 'v1.13.9', isInstalled: true });
  while (lone.node.services.get('apid')?.state !== 'Running') await lone.node.host.clock.sleep(millis(100));
});
afterAll(() => lone.close());

const call = { roles: [], signal: new AbortController().signal, afterReply: () => undefined };
const request = <Name extends 'diskUsage' | 'mounts'>(name: Name) => usageCalls(lone.node)[name]!;

it('reports a directory after its contents, with their total size', async () => {
  const usageRequest = {
    paths: ['/sys', '/absent'],
    all: true,
    recursionDepth: 0,
    $typeName: 'machine.DiskUsageRequest',
  };
  const told = await Array.fromAsync(request('diskUsage')(usageRequest as never, call));
  const [variable, ...folders] = told.slice(0, -1);
  expect(variable?.name).toMatch(/^\/sys\/firmware\/efi\/efivars\/Loader/);
  const total = folders.at(-1);
  expect(total).toMatchObject({ name: '/sys', relativeName: '.' });
  expect(total?.size).toBeGreaterThanOrEqual(variable?.size ?? 0n);
  expect(told.at(-1)).toMatchObject({ name: '/absent', error: expect.stringContaining('no such file') as string });
});
