import { connect, createServer, type Server } from 'node:net';
import { create } from '@bufbuild/protobuf';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { millis } from '../../core/values/millis.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { FileInfoSchema } from '../gen/machine/file_pb.ts';
import { type CertificateAndKey, createCa } from '../keys/certificates/certificate.ts';
import { createAdminKeys } from '../keys/certificates/client-certificate.ts';
import { observeTalos } from '../testing/observe-talos.ts';
import { type ServedResource, serveTalos, type TalosServer, type TalosServerOptions } from '../testing/serve-talos.ts';
import { trueRandom } from '../testing/true-random.ts';
import { probeTalosMode } from '../wire/probe-talos-mode.ts';
import { openTalosReader } from './open-reader.ts';

/** OpenSSL validates certificates against the real clock. */
const clock = Object.assign(new VirtualClock(), { now: () => new Date() });
const ports = { clock, random: trueRandom };
const address = '127.0.0.1';

const link = (id: string, yaml: string): ServedResource => ({ type: 'LinkStatuses.net.talos.dev', id, yaml });
const disk = (id: string, yaml: string): ServedResource => ({ type: 'Disks.block.talos.dev', id, yaml });
const volume = (id: string, yaml: string): ServedResource => ({ type: 'DiscoveredVolumes.block.talos.dev', id, yaml });

const aMachine: readonly ServedResource[] = [
  {
    type: 'SystemInformations.hardware.talos.dev',
    id: 'systeminformation',
    yaml: 'uuid: 4C4C4544-0051-3010-8051-B4C04F5A3332\nmanufacturer: Supermicro\nproductName: ""\nserialnumber: S1\n',
    createdMs: 1000,
  },
  { type: 'Versions.runtime.talos.dev', id: 'version', yaml: 'version: v1.13.9\n' },
  {
    type: 'MachineStatuses.runtime.talos.dev',
    id: 'machine',
    yaml: 'stage: booting\nstatus:\n  ready: false\n  unmetConditions:\n    - name: services\n      reason: etcd not ready\n',
  },
  link('lo', 'type: loopback\nkind: ""\nhardwareAddr: 00:00:00:00:00:00\noperationalState: unknown\n'),
  link(
    'enp1s0',
    'type: ether\nkind: ""\nhardwareAddr: 02:00:00:00:00:99\npermanentAddr: 52:54:00:00:00:01\nlinkState: true\nspeedMbit: 25000\nduplex: Full\ndriver: mlx5_core\nbusPath: 0000:01:00.0\nvendor: Mellanox Technologies\nproduct: MT2892 Family\nmtu: 1500\n',
  ),
  link('bond0', 'type: ether\nkind: bond\nhardwareAddr: 52:54:00:00:00:01\noperationalState: up\n'),
  link(
    'enp2s0',
    'type: ether\nkind: ""\nhardwareAddr: 52:54:00:00:00:02\npermanentAddr: 00:00:00:00:00:00\nspeedMbit: 4294967295\nduplex: Half\n',
  ),
  { type: 'AddressStatuses.net.talos.dev', id: 'lo/127.0.0.1/8', yaml: 'address: 127.0.0.1/8\nlinkName: lo\n' },
  { type: 'AddressStatuses.net.talos.dev', id: 'x', yaml: 'address: 10.0.0.51/24\nlinkName: enp1s0\n' },
  disk(
    'sda',
    'dev_path: /dev/sda\nsize: 480103981056\nreadonly: false\ncdrom: false\nmodel: M\nserial: "0123"\nwwid: naa.5\nsymlinks: [/dev/disk/by-id/x, /dev/disk/by-path/pci-0000:00:1f.2-ata-1.0, /dev/disk/by-path/pci-0000:00:1f.2-ata-1]\ntransport: sata\n',
  ),
  disk('sdb', 'dev_path: /dev/sdb\nsize: 1000\nrotational: true\nreadonly: true\ntransport: sas\n'),
  disk('sr0', 'dev_path: /dev/sr0\nsize: 1000\ncdrom: true\ntransport: sata\n'),
  disk('loop0', 'dev_path: /dev/loop0\nsize: 1000\n'),
  disk('dm-0', 'dev_path: /dev/dm-0\nsize: 1000\n'),
  volume('sda', 'type: disk\nname: gpt\n'),
  volume('sda1', 'type: partition\nname: vfat\nparent: sda\npartition_label: EFI\n'),
  volume('sdb', 'type: disk\nname: ""\n'),
  { type: 'SystemDisks.block.talos.dev', id: 'system-disk', yaml: 'diskID: sda\ndevPath: /dev/sda\n' },
  {
    type: 'ExtensionStatuses.runtime.talos.dev',
    id: '0',
    yaml: 'image: 000.drbd\nmetadata:\n  name: drbd\n  version: 9.2.14-v1.13.9\n',
  },
  {
    type: 'ExtensionStatuses.runtime.talos.dev',
    id: '1',
    yaml: 'image: ""\nmetadata:\n  name: schematic\n  version: 0a1b\n  extraInfo: "customization: {}"\n',
  },
];

describe('openTalosReader', () => {
  let authority: CertificateAndKey;
  let servers: (TalosServer | Server)[] = [];
  const serve = async (options: Partial<TalosServerOptions>) => {
    const server = await serveTalos({
      authority,
      demandsClientCertificate: false,
      clock,
      resources: aMachine,
      ...options,
    });
    servers.push(server);
    return { address, port: server.port };
  };

  /** A TCP proxy that forwards each connection to the port that `to` returns at that time. */
  const relay = async (to: () => number): Promise<number> => {
    const server = createServer((socket) => {
      const connection = connect({ host: address, port: to() });
      socket.pipe(connection).pipe(socket);
      socket.on('error', () => connection.destroy());
      connection.on('error', () => socket.destroy());
    });
    servers.push(server);
    await new Promise<void>((resolve) => server.listen(0, address, resolve));
    return (server.address() as { port: number }).port;
  };

  beforeAll(async () => {
    authority = await createCa({ kind: 'ed25519', organization: 'talos' }, ports);
  });
  afterEach(() => {
    for (const server of servers) server.close();
    servers = [];
  });

  it('detects and pins maintenance mode on a machine that was expected to be configured', async () => {
    const osCa = await createCa({ kind: 'ed25519', organization: 'talos' }, ports);
    const target = { ...(await serve({})), keys: await createAdminKeys({ osCa }, ports) };
    const reader = await openTalosReader(target, { isLikelyConfigured: true });
    const { mode, fingerprint } = await reader.read(undefined, {});
    reader.close();
    expect([mode, typeof fingerprint]).toEqual(['maintenance', 'string']);
  });

  it('reads a machine in maintenance mode without credentials', async () => {
    expect(await observeTalos(await serve({}))).toEqual({
      fingerprint: expect.stringMatching(/^[A-Za-z0-9+/]{43}=$/) as string,
      address,
      mode: 'maintenance',
      stage: 'booting',
      isReady: false,
      unmetConditions: ['services: etcd not ready'],
      version: 'v1.13.9',
      bootMark: '1970-01-01T00:00:01.000000000Z',
      uuid: '4c4c4544-0051-3010-8051-b4c04f5a3332',
      links: [
        {
          name: 'enp1s0',
          mac: '52:54:00:00:00:01',
          isUp: true,
          isPhysical: true,
          speedMbit: 25_000,
          duplex: 'full',
          driver: 'mlx5_core',
          busPath: '0000:01:00.0',
          vendor: 'Mellanox Technologies',
          product: 'MT2892 Family',
          mtu: 1500,
        },
        { name: 'bond0', mac: '52:54:00:00:00:01', isUp: true, isPhysical: false },
        { name: 'enp2s0', mac: '52:54:00:00:00:02', isUp: false, isPhysical: true },
      ],
      addresses: [{ link: 'enp1s0', cidr: '10.0.0.51/24' }],
      disks: [
        {
          name: 'sda',
          path: '/dev/sda',
          sizeBytes: 480103981056n,
          model: 'M',
          serial: '0123',
          wwid: 'naa.5',
          slot: 'pci-0000:00:1f.2-ata-1.0',
          transport: 'sata',
          rotational: false,
          readOnly: false,
          signatures: ['gpt', 'vfat on sda1 (EFI)'],
          contents: [
            { kind: 'partition-table', on: 'sda', format: 'gpt' },
            { kind: 'filesystem', on: 'sda1', format: 'vfat', label: 'EFI' },
          ],
          layout: [
            { on: 'sda', format: 'gpt', sizeBytes: 0 },
            { on: 'sda1', format: 'vfat', sizeBytes: 0, partition: { index: 0, label: 'EFI' } },
          ],
        },
        {
          name: 'sdb',
          path: '/dev/sdb',
          sizeBytes: 1000n,
          transport: 'sas',
          rotational: true,
          readOnly: true,
          signatures: [],
          contents: [],
        },
      ],
      systemDisk: 'sda',
      leftovers: [],
      hardware: { system: { vendor: 'Supermicro', serial: 'S1' } },
      image: { schematic: '0a1b', extensions: ['drbd'] },
      unknown: [
        { fact: 'firmwareMode', why: expect.stringContaining('List') as string },
        { fact: 'memory', why: mentioning('SMBIOS') },
        { fact: 'neighbours', why: expect.stringContaining('LLDP') as string },
        { fact: 'processors', why: mentioning('SMBIOS') },
        { fact: 'secureBoot', why: mentioning('Talos') },
      ],
    });
  });

  const theHardware: readonly ServedResource[] = [
    {
      type: 'Processors.hardware.talos.dev',
      id: 'CPU-1',
      yaml: 'socket: CPU1\nmanufacturer: AMD\nproductName: AMD EPYC 9354P\ncoreCount: 32\ncoreEnabled: 32\nthreadCount: 64\nmaxSpeedMhz: 3800\n',
    },
    { type: 'Processors.hardware.talos.dev', id: 'CPU-2', yaml: 'socket: CPU2\ncoreCount: 0\n' },
    {
      type: 'MemoryModules.hardware.talos.dev',
      id: 'DIMMA1',
      yaml: 'sizeMiB: 65536\ndeviceLocator: DIMMA1\nspeed: 4800\nmanufacturer: Micron\nserialNumber: M1\nproductName: P1\n',
    },
    { type: 'MemoryModules.hardware.talos.dev', id: 'DIMMA2', yaml: 'sizeMiB: 0\ndeviceLocator: DIMMA2\n' },
  ];
  const security = (yaml: string): ServedResource => ({ type: 'SecurityStates.talos.dev', id: 'securitystate', yaml });
  const listing =
    (...names: string[]): NonNullable<NonNullable<TalosServerOptions['machine']>['list']> =>
    (call) => {
      for (const name of names)
        call.write(create(FileInfoSchema, { name: `/sys/firmware/${name}`, relativeName: name }));
      call.end();
    };

  it('reads LLDP neighbors on Talos 1.15, by switch name or else chassis ID', async () => {
    const heard = (id: string, yaml: string) => ({
      type: 'LLDPNeighborStatuses.net.talos.dev',
      id,
      yaml: `neighbors: [{ chassisID: c7, ${yaml} }]`,
    });
    const resources = [
      ...aMachine.map((one) => (one.id === 'version' ? { ...one, yaml: 'version: v1.15.0' } : one)),
      heard('enp1s0', 'systemName: leaf-1, portID: swp7'),
      heard('enp2s0', 'portID: "7"'),
    ];
    expect((await observeTalos(await serve({ resources }))).hardware?.switchPorts).toEqual([
      { link: 'enp1s0', switch: 'leaf-1', port: 'swp7' },
      { link: 'enp2s0', switch: 'c7', port: '7' },
    ]);
  });

  it('reads processors, memory, firmware mode and Secure Boot', async () => {
    const resources = [...aMachine, ...theHardware, security('secureBoot: true\nbootedWithUKI: true\n')];
    const { hardware, unknown } = await observeTalos(await serve({ resources }));
    expect(hardware).toEqual({
      system: { vendor: 'Supermicro', serial: 'S1' },
      processors: [
        { socket: 'CPU1', vendor: 'AMD', model: 'AMD EPYC 9354P', cores: 32, threads: 64, maxSpeedMHz: 3800 },
      ],
      memory: {
        totalMiB: 65_536,
        modules: [{ slot: 'DIMMA1', sizeMiB: 65_536, speedMTs: 4800, vendor: 'Micron', serial: 'M1', part: 'P1' }],
      },
      firmwareMode: 'uefi',
      secureBoot: true,
    });
    expect(unknown?.map(({ fact }) => fact)).toEqual(['neighbours', 'tpm']);
  });

  it.each([
    ['bios', ['.', 'acpi', 'dmi']],
    ['uefi', ['.', 'acpi', 'efi']],
    [undefined, ['.']],
  ])('detects firmware mode %s from /sys/firmware', async (firmwareMode, names) => {
    const resources = [...aMachine, security('secureBoot: false\nbootedWithUKI: false\n')];
    const { hardware } = await observeTalos(await serve({ resources, machine: { list: listing(...names) } }));
    expect(hardware?.firmwareMode).toBe(firmwareMode);
    expect(hardware?.secureBoot).toBe(false);
  });

  it('reports a missing fact as unknown, not as false', async () => {
    const { hardware, unknown } = await observeTalos(
      await serve({ resources: [...aMachine, security('selinuxState: x\n')] }),
    );
    expect(hardware).not.toHaveProperty('secureBoot');
    expect(unknown).toContainEqual({ fact: 'secureBoot', why: mentioning('Talos') });
  });

  it.each(['Processors.hardware', 'MemoryModules.hardware', 'SecurityStates', 'BootedEntries'])(
    'reads everything else if Talos lacks %s',
    async (type) => {
      const resources = [...aMachine, ...theHardware, security('secureBoot: false\n')];
      const whole = await observeTalos(await serve({ resources, machine: { list: listing('efi') } }));
      const part = await observeTalos(
        await serve({ resources, machine: { list: listing('efi') }, unknownTypes: [`${type}.talos.dev`] }),
      );
      expect(whole).toMatchObject({ ...part, fingerprint: whole.fingerprint, unknown: whole.unknown });
    },
  );

  it('detects that a machine in maintenance mode has META open, even if no disk has it any more', async () => {
    const meta = (phase: string) => ({ type: 'VolumeStatuses.block.talos.dev', id: 'META', yaml: `phase: ${phase}\n` });
    const holds = async (phase: string) =>
      (await observeTalos(await serve({ resources: [...aMachine, meta(phase)] }))).holdsMeta;
    expect(await holds('ready')).toBe(true);
    expect(await holds('missing')).toBeUndefined();
  });

  it('reads the hardware once per boot', async () => {
    const resources = [...aMachine, ...theHardware, security('secureBoot: false\nbootedWithUKI: true\n')];
    const before = await observeTalos(await serve({ resources }));
    const later = await serve({ resources: aMachine });
    expect((await observeTalos({ ...later, before })).hardware).toEqual(before.hardware);
    const rebooted = await observeTalos({ ...later, before: { ...before, bootMark: 'another' } });
    expect(rebooted.hardware).not.toHaveProperty('processors');
    const passing = { ...before, unknown: [{ fact: 'memory', why: 'busy', mayPass: true }] } as const;
    expect((await observeTalos({ ...later, before: passing })).hardware).not.toHaveProperty('processors');
  });

  it('reports the partitions of a previous install as leftovers, not as the system disk', async () => {
    const old = ['META', 'STATE', 'EPHEMERAL'].map((label, index) =>
      volume(`sda${index + 2}`, `type: partition\nname: xfs\nparent: sda\npartition_label: ${label}\n`),
    );
    const { leftovers } = await observeTalos(await serve({ resources: [...aMachine, ...old] }));
    expect(leftovers?.map(({ partition, label }) => `${partition} ${label}`)).toEqual([
      'sda1 EFI',
      'sda2 META',
      'sda3 STATE',
      'sda4 EPHEMERAL',
    ]);
  });

  it('uses the credentials if the machine requires a client certificate', async () => {
    const keys = await createAdminKeys({ osCa: authority }, ports);
    const target = await serve({ demandsClientCertificate: true });
    expect(await observeTalos({ ...target, keys })).toMatchObject({ mode: 'configured', version: 'v1.13.9' });
  });

  it('reads a machine in maintenance mode even if credentials are given', async () => {
    const keys = await createAdminKeys({ osCa: authority }, ports);
    const other = await createCa({ kind: 'ed25519' }, ports);
    const target = await serve({ authority: other });
    expect(await observeTalos({ ...target, keys })).toMatchObject({ mode: 'maintenance' });
  });

  it('reports a configured machine as foreign if the credentials are missing or wrong', async () => {
    const target = await serve({ demandsClientCertificate: true });
    await expect(observeTalos(target)).rejects.toMatchObject({ code: 'talos/configured-by-others', kind: 'operator' });
    const other = await createCa({ kind: 'ed25519', organization: 'talos' }, ports);
    const keys = await createAdminKeys({ osCa: other }, ports);
    await expect(observeTalos({ ...target, keys })).rejects.toMatchObject({ code: 'talos/foreign-certificate' });
  });

  it('throws a retryable fault if the machine leaves maintenance mode after the probe', async () => {
    const before = await serve({});
    const after = await serve({ demandsClientCertificate: true });
    const ports = [before.port, after.port];
    const port = await relay(() => ports.shift() ?? after.port);
    await expect(observeTalos({ address, port })).rejects.toMatchObject({
      code: 'talos/unreachable',
      kind: 'environment',
    });
  });

  it('stops using a connection if the address presents a different certificate', async () => {
    const ports = [await serve({}), await serve({})].map((one) => one.port);
    let now = ports[0] ?? 0;
    const port = await relay(() => now);
    const reading = await openTalosReader({ address, port }, {});
    const first = await reading.read(undefined, {});
    expect(await reading.read(first, {})).toEqual(first);
    now = ports[1] ?? 0;
    await expect(reading.read(first, {})).rejects.toMatchObject({
      code: 'talos/unreachable',
      isTimeout: false,
    });
    reading.close();
  });

  it('does not report a disk as blank if the kernel sees a partition or it is unprobed', async () => {
    const target = await serve({
      resources: [
        ...aMachine,
        { type: 'BlockDevices.block.talos.dev', id: 'sdb', yaml: 'type: disk\n' },
        { type: 'BlockDevices.block.talos.dev', id: 'sdb1', yaml: 'type: partition\nparent: sdb\n' },
        disk('sdc', 'dev_path: /dev/sdc\nsize: 1000\ntransport: sas\n'),
      ],
    });
    const { disks } = await observeTalos(target);
    expect(disks.find(({ name }) => name === 'sdb')).toMatchObject({ signatures: ['unknown on sdb1'] });
    expect(disks.find(({ name }) => name === 'sdc')).toMatchObject({ signatures: [], isUnprobed: true });
    expect(disks.find(({ name }) => name === 'sda')).not.toHaveProperty('isUnprobed');
  });

  it('omits unsupported and malformed resources', async () => {
    const target = await serve({
      unknownTypes: ['SystemInformations.hardware.talos.dev', 'SystemDisks.block.talos.dev'],
      resources: [
        { type: 'Versions.runtime.talos.dev', id: 'version', yaml: 'version: v1.12.7\n', createdMs: 2000 },
        link('eth0', '- a list\n'),
        disk('sda', 'size: 0\nserial: ""\n'),
      ],
    });
    const observation = await observeTalos(target);
    expect(observation).toMatchObject({ stage: 'unknown', bootMark: '1970-01-01T00:00:02.000000000Z' });
    expect(observation).not.toHaveProperty('uuid');
    expect(observation).not.toHaveProperty('systemDisk');
    expect(observation.links).toEqual([]);
    expect(observation.disks).toEqual([
      {
        isUnprobed: true,
        name: 'sda',
        path: '/dev/sda',
        sizeBytes: 0n,
        rotational: false,
        readOnly: false,
        signatures: [],
      },
    ]);
  });

  it.each([
    ['is not an object', '- a list\n', []],
    ['has an invalid size', 'size: many\n', ['size']],
    ['has a serial that is a number', 'serial: 123\n', ['serial']],
  ])('fails on a disk that %s, so that a selector cannot look unique', async (_, yaml, place) => {
    const target = await serve({ resources: [...aMachine, disk('sdz', yaml)] });
    await expect(observeTalos(target)).rejects.toMatchObject({
      code: 'talos/garbled',
      message: mentioning('Disks.block.talos.dev sdz', ...place),
    });
  });

  it.each(['- a list\n', 'devPath: /dev/sda\n', 'diskID: ""\n'])(
    'does not report a machine as uninstalled if its system disk is unreadable: %j',
    async (yaml) => {
      const others = aMachine.filter(({ type }) => type !== 'SystemDisks.block.talos.dev');
      const resources = [...others, { type: 'SystemDisks.block.talos.dev', id: 'system-disk', yaml }];
      await expect(observeTalos(await serve({ resources }))).rejects.toMatchObject({ code: 'talos/garbled' });
    },
  );

  it('reads the alias and alternative names of a link', async () => {
    const yaml = 'type: ether\nhardwareAddr: 52:54:00:00:00:09\nalias: uplink\naltNames: [enx525400000009]\n';
    const { links } = await observeTalos(await serve({ resources: [...aMachine, link('enp9s0', yaml)] }));
    expect(links.find(({ name }) => name === 'enp9s0')?.altNames).toEqual(['uplink', 'enx525400000009']);
    expect(links.find(({ name }) => name === 'enp1s0')).not.toHaveProperty('altNames');
  });

  it('does not report a disk as blank if its discovered volume is unreadable', async () => {
    const found = (yaml: string) => ({ type: 'DiscoveredVolumes.block.talos.dev', id: 'sdc', yaml });
    const sdc = disk('sdc', 'dev_path: /dev/sdc\nsize: 1000\ntransport: sas\n');
    const seen = async (yaml: string) => {
      const { disks } = await observeTalos(await serve({ resources: [...aMachine, sdc, found(yaml)] }));
      return disks.find(({ name }) => name === 'sdc')?.isUnprobed ?? false;
    };
    expect([await seen('name: ""\n'), await seen('name: 7\n')]).toEqual([false, true]);
  });

  it('throws a retryable fault for a closed port or a peer without TLS', async () => {
    const unreachable = { code: 'talos/unreachable', kind: 'environment' };
    await expect(observeTalos({ address, port: 1 })).rejects.toMatchObject(unreachable);
    const plain = createServer((socket) => socket.end('220 hello\r\n'));
    servers.push(plain);
    await new Promise<void>((resolve) => plain.listen(0, address, resolve));
    const { port } = plain.address() as { port: number };
    await expect(observeTalos({ address, port })).rejects.toMatchObject(unreachable);
  });

  it('fails at the deadline if the peer accepts but never responds, and at once on abort', async () => {
    const unresponsive = createServer(() => undefined);
    servers.push(unresponsive);
    await new Promise<void>((resolve) => unresponsive.listen(0, address, resolve));
    const { port } = unresponsive.address() as { port: number };
    await expect(probeTalosMode({ address, port }, { deadline: millis(1) })).rejects.toMatchObject({
      code: 'talos/unreachable',
      isTimeout: true,
    });
    await expect(observeTalos({ address, port, signal: AbortSignal.abort() })).rejects.toMatchObject({
      code: 'talos/cancelled',
    });
  });
});
