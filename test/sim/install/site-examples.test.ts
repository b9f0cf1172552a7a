import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline, Writable } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { nodeWorld } from '../../../bin/node-world.ts';
import { runCli } from '../../../bin/run-cli.ts';
import { parseMac } from '../../../core/values/mac-address.ts';
import { parseRackFile } from '../../../rack/file/parse-rack-file.ts';
import type { DiskScenario, MachineScenario } from '../../../simulator/scenario.ts';
import { startRack } from '../../../simulator/sim-rack.ts';
import { shareTime } from '../../../simulator/time/shared-time.ts';

const speed = 10;

const disk = (name: string, serial: string, gigabytes: bigint): DiskScenario => ({
  ...{ name, serial, path: `/dev/${name}`, model: 'NVMe', sizeBytes: gigabytes * 10n ** 9n },
  ...{ transport: 'nvme', rotational: false, signatures: [] },
});

/** As on a hypervisor, every machine has the same serials. */
const standardDisks = [disk('nvme0n1', 'boot', 480n), disk('nvme1n1', 'data', 3840n)];

/** Starts the machines of an example as shipped, with only its addresses, interface and ports moved to loopback. */
async function startExample(
  name: string,
  net: number,
  { change = (text: string) => text, talosVersion = 'v1.13.9', disks = standardDisks } = {},
) {
  const folder = await mkdtemp(join(tmpdir(), 'rackwright-example-'));
  await cp(join('examples', name), folder, { recursive: true });
  await cp('simulator/flux-install.yaml', join(folder, 'flux-install.yaml'));
  await writeFile(join(folder, 'metal-amd64-uki.efi'), Buffer.alloc(200_000, 'UKI'));
  const ports = { dhcp: 20_000 + net, proxyDhcp: 21_000 + net, tftp: 22_000 + net, http: 23_000 + net };
  const text = change(await readFile(join(folder, 'rack.yaml'), 'utf8'))
    .replace('10.30.1.0/24', '127.0.0.0/16')
    .replaceAll('10.30.1.', `127.0.${net}.`)
    .replaceAll('10.30.', `127.${net}.`)
    .replace('api.site.example.com', `127.0.${net}.10`)
    .replace('interface: eth1', 'interface: lo\n  trustedBecause: it is simulated')
    .replace('\nboot:\n', `\nboot:\n  ports: ${JSON.stringify(ports)}\n`);
  await writeFile(join(folder, 'rack.yaml'), text);
  const { spec } = parseRackFile('rack.yaml', text);
  const machines = spec.machines.map(
    ({ name, mac = '', address }, at): MachineScenario => ({
      name,
      mac: parseMac(mac)!,
      uuid: `4c4c4544-0042-3510-8052-b4c04f59313${at}`,
      leasedAddress: address.replace(/\d+$/, String(100 + at)),
      link: 'enp1s0',
      disks,
      firmware: { transport: 'http', architecture: 16 },
      talosVersion,
      faults: [],
    }),
  );
  const time = shareTime({ speed });
  const bootServer = {
    address: '127.0.0.1',
    dhcpPort: ports.dhcp,
    proxyDhcpPort: ports.proxyDhcp,
    tftpPort: ports.tftp,
  };
  const lan = { dhcpServer: `127.0.${net}.2`, prefixLength: 24 };
  const rack = await startRack({ machines, bootServer, lan, speed, seed: 5, fluxInstallsCni: true }, time.clock);
  onTestFinished(async () => {
    await rack.close();
    await time.close();
    await rm(folder, { recursive: true, force: true });
  });
  rack.powerOn();
  const run = async (...argv: string[]) => {
    let output = '';
    const out = new Writable({
      write(chunk: Buffer, _, done) {
        output += chunk.toString();
        done();
      },
    });
    const host = { ...nodeWorld.host, isClockSynchronized: async () => true };
    const world = {
      ...nodeWorld,
      host,
      clock: time.clock,
      env: { HOME: folder },
      workingDirectory: folder,
      out,
      err: out,
    };
    return { exitCode: await runCli(argv, world), output };
  };
  const up = (...flags: string[]) =>
    run('up', ...flags, '--yes', '-o', 'json', '--override', 'dns=there is no name server on loopback');
  const wipes = () => [...rack.statistics().machines.values()].map((one) => Object.fromEntries(one.wipes));
  return { folder, spec, rack, run, up, wipes };
}

it('installs examples/routed-site behind a load balancer', async () => {
  const { spec, rack, run, up, wipes } = await startExample('routed-site', 78);
  const balancer = createServer((client) => {
    pipeline(client, connect(6443, spec.machines[0]!.address), client, () => undefined);
  }).listen(6443, '127.0.78.10');
  onTestFinished(() => void balancer.close());
  const { exitCode, output } = await up();
  expect(exitCode, output.slice(-1500)).toBe(0);
  expect(
    rack
      .statistics()
      .etcdMembers.map(({ hostname }) => hostname)
      .toSorted(),
  ).toEqual(['cp-a', 'cp-b', 'cp-c']);
  expect(wipes()).toEqual(spec.machines.map(() => ({ boot: 1, data: 0 })));
  const config = await run('render', 'config', 'w-b1', '--show-secrets');
  expect(config.output).toMatch(/name: enp1s0[^]*address: 127\.78\.2\.21\/24[^]*gateway: 127\.78\.2\.1\n/);
  expect(config.output).not.toContain('PLACEHOLDER');
});

it('installs examples/gpu-rack, but writes no disk while a patch names a missing link', async () => {
  const { folder, spec, run, up, wipes } = await startExample('gpu-rack', 79);
  const path = join(folder, 'patches/nvidia.yaml');
  const patch = await readFile(path, 'utf8');
  await writeFile(path, `${patch}  network: { interfaces: [{ interface: eth7, mtu: 9000 }] }\n`);
  const refused = await up();
  expect(refused.output).toMatch(/installer\/checks-failed.*eth7/);
  expect(wipes()).toEqual(spec.machines.map(() => ({ boot: 0, data: 0 })));

  await writeFile(path, patch);
  const { exitCode, output } = await up();
  expect(exitCode, output.slice(-1500)).toBe(0);
  expect(wipes()).toEqual(spec.machines.map(() => ({ boot: 1, data: 0 })));
  const drift = await run('diff');
  expect(drift.exitCode, drift.output).toBe(0);
  const imageOf = async (name: string) =>
    /metal-installer\/\w+/.exec((await run('render', 'config', name)).output)?.[0];
  expect(await imageOf('gpu-1')).not.toBe(await imageOf('store-1'));
});

/** Replaces the machines of the routed example with one control plane and the given workers. */
const withMachines =
  (keys: string, workers: string[] = []) =>
  (text: string) =>
    text
      .replace(/^ {2}endpoint: .*$/m, '  vip: 10.30.1.10')
      .replace(
        /^classes:[^]*(?=^flux:)/m,
        `machines:\n${['cp-a', ...workers].map((name, at) => `  - { name: ${name}, role: ${at === 0 ? 'controlplane' : 'worker'}, mac: "3c:ec:ef:30:00:0${at + 1}", address: 10.30.1.1${at + 1}, ${keys} }\n`).join('')}`,
      );

it('installs on a mirror of two disks, one of them used, and resets it', async () => {
  const signatures = [
    { partition: 0, name: 'gpt' },
    { partition: 1, name: 'ext4' },
  ];
  const { run, up, wipes, rack } = await startExample('routed-site', 166, {
    change: (text) =>
      withMachines('disk: { serial: boot }, mirrorDisk: { maxSizeGB: 500 }', ['w-1'])(text).replace(
        'v1.13.9',
        'v1.14.5',
      ),
    talosVersion: 'v1.14.5',
    disks: [...standardDisks, { ...disk('nvme2n1', 'used', 480n), signatures }],
  });
  const unconfirmed = await up();
  expect(unconfirmed.output).toMatch(/"writes":\{[^}]*"serial":"boot".*?"pool":\[\{[^}]*"serial":"used"/);
  expect([unconfirmed.exitCode, wipes()[0]]).toEqual([3, { boot: 0, data: 0, used: 0 }]);

  const { exitCode, output } = await up('--confirm', 'cp-a', '--confirm', 'w-1');
  expect(exitCode, output.slice(-1500)).toBe(0);
  expect(wipes()[0]).toEqual({ boot: 1, data: 0, used: 1, '/dev/md127': 1 });
  const drift = await run('diff');
  expect(drift.exitCode, drift.output).toBe(0);

  const reset = await run('reset', 'w-1', '--yes', '--confirm', 'w-1');
  expect(reset.exitCode, reset.output).toBe(0);
  expect(rack.machine('w-1').disks.filter(({ install }) => install !== undefined)).toEqual([]);
  const added = await run('node', 'add', '--yes', '--confirm', 'w-1', '--override', 'dns=there is none');
  expect(added.exitCode, added.output).toBe(0);
});

it('upgrades a patched cluster with an image per machine from Talos 1.13 to 1.14', async () => {
  const patch = '{ inline: { machine: { kubelet: { extraArgs: { rotate-server-certificates: "true" } } } } }';
  const keys = `disk: { slot: nvme0n1 }, talos: { schematic: ${'ab'.repeat(32)} }, patches: [${patch}]`;
  const { serial: _, ...nameless } = disk('nvme0n1', '', 480n);
  const { folder, run, up } = await startExample('routed-site', 167, { change: withMachines(keys), disks: [nameless] });
  const installed = await up();
  expect(installed.exitCode, installed.output.slice(-1500)).toBe(0);
  const path = join(folder, 'rack.yaml');
  await writeFile(path, (await readFile(path, 'utf8')).replace('v1.13.9', 'v1.14.5'));
  const upgraded = await run('upgrade', '--yes', '--outage', 'there is one control plane');
  expect(upgraded.exitCode, upgraded.output).toBe(0);
  const drift = await run('diff');
  expect(drift.exitCode, drift.output).toBe(0);
  expect((await run('status', '-o', 'json')).output).toMatch(/1\/1 .*v1\.14\.5/);
});
