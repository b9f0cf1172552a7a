import { readFile } from 'node:fs/promises';
import { afterEach, expect, it } from 'vitest';
import { parse } from 'yaml';
import { millis } from '../../core/values/millis.ts';
import { connectTalos, nextBootEntryDiffers, readBootEntries, type TalosClient } from '../../talos/index.ts';
import { type LoneNode, startLoneNode } from '../lone-node.fixture.ts';

const loader = '4a67b082-0a4c-41cf-b6c7-440b29bb8c4f';

async function efiVariable(client: TalosClient, name: string): Promise<Record<string, string>> {
  const pieces = client.readFile(`/sys/firmware/efi/efivars/${name}-${loader}`);
  const file = await Array.fromAsync(pieces).then(
    (all) => Buffer.concat(all),
    () => undefined,
  );
  return file === undefined ? {} : { [name]: file.subarray(4, -2).toString('utf16le') };
}

async function stateOf(client: TalosClient): Promise<object> {
  const [entry] = await client.cosiList({ namespace: 'runtime', type: 'BootedEntries.talos.dev' });
  const meta = await client.cosiList({ namespace: 'runtime', type: 'MetaKeys.runtime.talos.dev' });
  return {
    version: (await client.version()).tag,
    booted: (entry?.spec as { bootedEntry?: string }).bootedEntry,
    meta: Object.fromEntries(meta.map(({ id, spec }) => [id, (spec as { value: string }).value])),
    ...(await efiVariable(client, 'LoaderEntryDefault')),
    ...(await efiVariable(client, 'LoaderEntrySelected')),
  };
}

let lone: LoneNode;
let client: TalosClient;
afterEach(async () => {
  client.close();
  await lone.close();
});

it('loses the fallback entry when META is written between an upgrade and its reboot, as a real node does', async () => {
  lone = await startLoneNode({ net: 109, talosVersion: 'v1.13.8', isInstalled: true });
  client = connectTalos({ address: lone.address, keys: lone.keys });
  await client.bootstrap();
  while (lone.node.unmet.length > 0) await lone.node.host.clock.sleep(millis(100));
  const image = 'ghcr.io/siderolabs/installer:v1.13.9';
  await client.pullImage({ image, into: 'system' });
  await client.lifecycleUpgrade({ image, from: 'system' });
  const onDisk = () =>
    Object.fromEntries(
      [...(lone.disks[0]?.install?.meta ?? [])].map(([key, value]) => [
        `0x${key.toString(16).padStart(2, '0')}`,
        Buffer.from(value).toString(),
      ]),
    );
  expect(onDisk()).toHaveProperty('0x06', 'Talos-v1.13.8.efi');
  await client.metaWrite({ key: 12, value: 'x' });
  const recording = new URL('../../test/recorded/talos/calls/meta-write-before-reboot.yaml', import.meta.url);
  expect(onDisk()).toEqual(parse(await readFile(recording, 'utf8')));
  // A resumed upgrade still detects that the new version is waiting for a reboot.
  const entries = await readBootEntries(client);
  expect([nextBootEntryDiffers(entries), entries.fallback]).toEqual([true, undefined]);
});

it('matches the boot entries of a real node through an upgrade, a rollback and a hung boot', async () => {
  // Slow enough to observe the node before it is ready.
  lone = await startLoneNode({ net: 109, talosVersion: 'v1.13.8', isInstalled: true, speed: 20 });
  client = connectTalos({ address: lone.address, keys: lone.keys });
  const ready = async () => {
    while (lone.node.stage !== 'running' || lone.node.unmet.length > 0) await lone.node.host.clock.sleep(millis(100));
  };
  const upgrade = async (version: string) => {
    const image = `ghcr.io/siderolabs/installer:${version}`;
    await client.pullImage({ image, into: 'system' });
    await client.lifecycleUpgrade({ image, from: 'system' });
  };
  const seen: object[] = [];
  const see = async () => void seen.push(await stateOf(client));

  await client.bootstrap();
  await ready();
  await see();
  await upgrade('v1.13.9');
  await see();
  let next = lone.nextBoot();
  await client.reboot();
  await next;
  await lone.served();
  await see();
  await ready();
  await see();
  next = lone.nextBoot();
  await client.rollback();
  await next;
  await lone.served();
  await ready();
  await see();

  lone.inflict('upgrade-hangs', 1);
  await upgrade('v1.13.6');
  const boot = lone.disks[0]!.install!.boot;
  await client.reboot();
  while (boot.broken.size === 0) await lone.node.host.clock.sleep(millis(100));
  boot.picked = 'Talos-v1.13.8.efi';
  await lone.powerCycle();
  await lone.served();
  await ready();
  await see();

  const text = await readFile(new URL('../../test/recorded/talos/calls/upgrade.yaml', import.meta.url), 'utf8');
  const recorded = parse(text) as readonly { after: string; state: object }[];
  expect(seen).toEqual(recorded.map(({ state }) => state));

  await upgrade('v1.13.7');
  expect([...boot.files.keys()]).toEqual(['Talos-v1.13.6.efi', 'Talos-v1.13.7.efi']);
});
