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

/** Starts the machines of an example as shipped, with only its addresses, interface and ports moved to loopback. */
async function startExample(name: string, net: number) {
  const folder = await mkdtemp(join(tmpdir(), 'rackwright-example-'));
  await cp(join('examples', name), folder, { recursive: true });
  await cp('simulator/flux-install.yaml', join(folder, 'flux-install.yaml'));
  await writeFile(join(folder, 'metal-amd64-uki.efi'), Buffer.alloc(200_000, 'UKI'));
  const ports = { dhcp: 20_000 + net, proxyDhcp: 21_000 + net, tftp: 22_000 + net, http: 23_000 + net };
  const text = (await readFile(join(folder, 'rack.yaml'), 'utf8'))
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
      // As on a hypervisor, every machine has the same serials.
      disks: [disk('nvme0n1', 'boot', 480n), disk('nvme1n1', 'data', 3840n)],
      firmware: { transport: 'http', architecture: 16 },
      talosVersion: 'v1.13.9',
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
  const up = () => run('up', '--yes', '-o', 'json', '--override', 'dns=there is no name server on loopback');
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
