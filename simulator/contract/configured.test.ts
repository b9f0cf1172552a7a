import { readFile } from 'node:fs/promises';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { parse } from 'yaml';
import { millis } from '../../core/values/millis.ts';
import { connectTalos, type TalosClient } from '../../talos/index.ts';
import { type LoneNode, startLoneNode } from '../lone-node.fixture.ts';
import { liveOutcome, outcomeOf, type RecordedCall, recordedCalls } from './recorded-calls.ts';

let lone: LoneNode;
let client: TalosClient;
beforeEach(async () => {
  lone = await startLoneNode({ net: 111, talosVersion: 'v1.13.9', isInstalled: true });
  client = connectTalos({ address: lone.address, keys: lone.keys });
});
afterEach(async () => {
  client.close();
  await lone.close();
});

function call({ call, with: request = {}, of = '' }: RecordedCall): Promise<unknown> {
  if (call === 'wipeDevices') return client.wipeDevices([{ name: of }]);
  if (call === 'removeVolumeGroup') return client.removeVolumeGroup(of);
  if (call === 'listFiles') return Array.fromAsync(client.listFiles({ root: of }));
  if (call === 'time') return client.time();
  return client[call as 'lifecycleInstall'](request as Parameters<TalosClient['lifecycleInstall']>[0]);
}

it('a running control plane matches the "configured" recording', async () => {
  lone.disks[1]?.erase();
  await client.bootstrap();
  while (lone.node.services.get('etcd')?.healthy !== true) await lone.node.host.clock.sleep(millis(100));
  for (const row of await recordedCalls('configured')) {
    expect([row.call, row.of, await liveOutcome(call(row), row)]).toEqual([row.call, row.of, outcomeOf(row)]);
  }
});

it('a dry run matches the "dry-run" recording', async () => {
  const text = await readFile(new URL('../../test/recorded/talos/calls/dry-run.yaml', import.meta.url), 'utf8');
  const config = lone.config.replace(/^bootTimeout: .*$/m, '$&\nntp:\n    servers:\n        - 10.99.0.1');
  const applied = await client.applyConfiguration({ config, mode: 'AUTO', dryRun: true });
  // The configs differ in length.
  const details = applied.details.replace(/^@@ -\d+,6 \+\d+,9 @@$/m, '@@ -119,6 +119,9 @@');
  expect({ ...applied, details }).toEqual(parse(text));
  expect(lone.node.config?.text).toBe(lone.config);
});
