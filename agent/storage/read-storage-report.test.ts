import { expect, it } from 'vitest';
import type { KubeClient } from '../../cluster/index.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { linstorAnswer } from '../../test/recorded/recorded-storage.ts';
import { readStorageReport } from './read-storage-report.ts';

/** Reports on a LINSTOR recorded during a resync. The second sample has one value changed. */
async function report(from: string, to: string, over?: Millis) {
  const clock = new VirtualClock();
  const names = {
    '/v1/nodes': 'nodes-online',
    '/v1/view/storage-pools': 'view-storage-pools',
    '/v1/view/resources': 'view-resources-syncing',
  };
  const client = {
    list: async () => [{ metadata: { name: 'linstor-controller' } }],
    getFromService: async ({ path }: { path: keyof typeof names }) =>
      JSON.parse(
        JSON.stringify(linstorAnswer(names[path])).replace(from, clock.monotonic() === 0 ? from : to),
      ) as unknown,
  } as unknown as KubeClient;
  const lines = await readStorageReport('lab', (use) => use(client), { clock, over });
  return (kind: string, node: string) => lines.find((line) => line.kind === kind && line.node === node);
}

it('reports the resync rate and remaining time, or a stalled resync', async () => {
  expect((await report('17.35%', '27.35%'))('volume', 'n2')).toMatchObject({
    bytesPerSecond: 1_299_579,
    secondsLeft: 73,
  });
  expect((await report('', ''))('volume', 'n2')?.bytesPerSecond).toBe(0);
});

it('estimates when a pool will be full', async () => {
  const line = await report('2084864', String(2_084_864 - 60_000), minutes(1));
  expect([line('pool', 'n1')?.secondsLeft, line('pool', 'n2')?.secondsLeft]).toEqual([2025, undefined]);
});

it('reports a thin pool that runs out of metadata space before data space', async () => {
  expect((await report('10.94', '95.00'))('pool', 'n1')?.troubles).toEqual([mentioning('10%', 'metadata')]);
});
