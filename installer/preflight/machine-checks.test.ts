import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isBlocking } from '../../core/plan/check-result.ts';
import type { TalosSettings } from '../../core/rack-spec/keys/talos-settings.ts';
import type { MachineNetwork } from '../../core/rack-spec/rack-spec.ts';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import { catalog, machineChecks } from './catalog.ts';
import { checkMachine, describeBlockers } from './run-checks.ts';
import { disk, healthySpec, mac, machineSubject, now, observationOf, rackOf } from './testing/healthy-rack.ts';

type Change = Parameters<typeof machineSubject>[0];
type Status = 'pass' | 'fail' | 'unknown' | 'pending';

const bond = (more: Partial<NonNullable<MachineNetwork['bond']>> = {}): { network: MachineNetwork } => ({
  network: { bond: { name: 'bond0', mode: 'active-backup', members: [{ mac: mac(1) }], miimonMs: 100, ...more } },
});
const port = (more: object = {}) => ({ name: 'eno1', mac: mac(1), isUp: true, isPhysical: true, mtu: 1500, ...more });
const lacp = bond({ mode: '802.3ad', members: [{ mac: mac(1) }, { mac: mac(11) }] });
/** Two links in a bond that the machine booted with. The kernel reports the sum of their speeds. */
const bonded = (speedMbit: number, mode = '802.3ad', ports: readonly string[] = ['eno1', 'eno2']) => [
  port({ speedMbit: 10_000 }),
  port({ name: 'eno2', mac: mac(11), speedMbit: 10_000 }),
  { name: 'bond0', mac: mac(1), isUp: true, isPhysical: false, speedMbit, bond: { mode, ports } },
];
const jumbo: Change = {
  spec: { machines: healthySpec.machines.map((machine) => ({ ...machine, network: { mtu: 9000 } })) },
  entry: { network: { mtu: 9000 } },
};
const others = [observationOf(2), observationOf(3)];
const drbd = { schematic: 'd'.repeat(64), extensions: ['drbd'] };
const factory = (schematic: TalosSettings['schematic']) => ({ talos: { version: 'v1.13.9', schematic } });
const built = (...officialExtensions: string[]) => ({ customization: { systemExtensions: { officialExtensions } } });
const storage = (version: string) => ({ talos: { version, schematic: built('siderolabs/drbd') } });
const clock = { kind: 'measured', aheadOfUs: 0, roundTrip: 4, itsServer: { name: 's', ahead: 0 } } as const;

const unread = disk('D', { name: 'sdb', path: '/dev/sdb', isUnprobed: true });

const mirrored = (...more: ReturnType<typeof disk>[]): Change => ({
  entry: { disk: { serial: 'A', mirror: { maxSizeGB: 2000 } } },
  talos: { disks: [disk('A'), disk('B', { name: 'sdb', path: '/dev/sdb' }), ...more] },
});
const array = (name: string, ...members: string[]) => {
  const { transport: _, serial: __, ...bare } = disk('', { name: 'md127', path: '/dev/md127' });
  return { ...bare, array: { name, members } };
};
const [tpm, kms] = [{ encryption: { tpm: true } }, { encryption: { kms: 'https://kms.example:4050' } }] as const;

/** For each check: inputs that make it fail, pass and be unknown, and the values that its message names. */
const cases: readonly (readonly [string, Status, Change, readonly (string | number)[]])[] = [
  ['mirror-disk', 'pass', mirrored(), ['/dev/sdb']],
  ['mirror-disk', 'pass', mirrored(array('rackwright-system', disk('A').name, 'sdb')), ['/dev/sdb']],
  ['mirror-disk', 'fail', mirrored(array('home', disk('A').name, 'sdb')), ['md127']],
  ['mirror-disk', 'fail', mirrored(array('rackwright-system', 'sdb')), ['md127']],
  ['mirror-disk', 'fail', mirrored(disk('C', { name: 'sdc' })), []],
  ['mirror-disk', 'unknown', { ...mirrored(), talos: { disks: [] } }, []],
  [
    'install-disk-fixed',
    'fail',
    { ...mirrored(), talos: { disks: [disk('A'), disk('B', { name: 'sdb', path: '/dev/sdb', transport: 'usb' })] } },
    ['/dev/sdb'],
  ],
  ['tpm', 'pass', { entry: tpm, talos: { hardware: { hasTpm: true } } }, ['TPM']],
  ['tpm', 'fail', { entry: tpm, talos: { hardware: { hasTpm: false } } }, ['TPM']],
  ['tpm', 'unknown', { entry: tpm }, ['TPM']],
  ['kms', 'pass', { entry: kms, probes: { kms: { kind: 'responds' } } }, ['kms.example']],
  ['kms', 'fail', { entry: kms, probes: { kms: { kind: 'refused', why: 'ECONNREFUSED' } } }, ['ECONNREFUSED']],
  ['kms', 'unknown', { entry: kms, probes: { kms: { kind: 'unknown', why: 'ENOTFOUND' } } }, ['ENOTFOUND']],
  ['reachable', 'pass', {}, ['v1.13.9', '10.0.0.101']],
  ['reachable', 'fail', { talos: { mode: 'configured', stage: 'running' } }, []],
  ['reachable', 'unknown', { isSilent: true, machine: { lastReading: { at: 0, observation: observationOf(1) } } }, []],
  ['identity', 'pass', {}, ['4c4c4544-0042-3510-8052-b4c04f593101']],
  ['identity', 'pass', { machine: { uuid: '00000000-0000-0000-0000-000000000000' } }, ['52:54']],
  ['identity', 'fail', { machine: { conflicts: [{ mac: mac(1), others: ['cp-9'] }] } }, ['cp-1', 'cp-9']],
  [
    'identity',
    'fail',
    {
      machine: { uuid: '03000200-0400-0500-0006-000700080009' },
      entry: { mac: undefined, uuid: '03000200-0400-0500-0006-000700080009' },
    },
    [],
  ],
  ['identity', 'pending', { isAbsent: true }, ['cp-1']],
  [
    'identity',
    'fail',
    { machine: { rivals: ['x', 'y'].map((one) => ({ address: `10.0.0.${one}`, fingerprint: one })) } },
    ['10.0.0.x', '10.0.0.y', 'cp-1'],
  ],
  ['certificate', 'pass', { entry: { fingerprint: 'print-1' } }, ['print-1']],
  ['certificate', 'fail', { entry: { fingerprint: 'print-9' } }, ['print-1', 'print-9']],
  ['certificate', 'unknown', {}, ['cp-1', 'print-1']],
  ['hostname', 'pass', {}, ['cp-1']],
  ['hostname', 'fail', { entry: { name: 'CP_1' } }, []],
  ['hostname', 'fail', { entry: { name: 'cp-2' } }, [2, 'cp-2']],
  ['bmc', 'pass', {}, ['10.1.0.11', '1.15.0']],
  ['bmc', 'fail', { probes: { bmc: { kind: 'silent', address: '10.1.0.11', why: 'no answer' } } }, ['10.1.0.11']],
  ['bmc', 'unknown', { probes: { bmc: undefined as never } }, []],
  ['cpu', 'pass', {}, [16]],
  ['cpu', 'fail', { talos: { hardware: { processors: [{ cores: 1 }] } } }, [1, 2]],
  ['cpu', 'unknown', { talos: { hardware: {} } }, []],
  ['cpu', 'unknown', { talos: { hardware: { processors: [{ model: 'x' }] } } }, []],
  ['memory', 'pass', {}, [65536]],
  ['memory', 'fail', { talos: { hardware: { memory: { totalMiB: 1024, modules: [] } } } }, [1024]],
  [
    'memory',
    'unknown',
    { talos: { hardware: {}, unknown: [{ fact: 'memory', why: 'not supported' }] } },
    ['not supported'],
  ],
  ['firmware-mode', 'pass', {}, []],
  ['firmware-mode', 'fail', { talos: { hardware: { firmwareMode: 'bios' } } }, ['BIOS']],
  ['firmware-mode', 'unknown', { talos: { hardware: {} } }, []],
  ['secure-boot', 'pass', {}, []],
  ['secure-boot', 'fail', { talos: { hardware: { secureBoot: true } } }, []],
  [
    'secure-boot',
    'pass',
    { talos: { hardware: { secureBoot: true } }, spec: { talos: { version: 'v1.13.9', secureBoot: true } } },
    [],
  ],
  ['secure-boot', 'unknown', { talos: { hardware: {} } }, []],
  ['talos-version', 'pass', { talos: { version: 'v1.14.0' } }, ['v1.14.0']],
  ['talos-version', 'fail', { talos: { version: 'v1.12.3' } }, ['v1.12.3']],
  ['talos-version', 'unknown', { talos: { version: 'unknown' } }, []],
  ['schematic', 'pass', {}, []],
  ['schematic', 'pass', { talos: { image: drbd }, spec: factory(drbd.schematic) }, ['d'.repeat(64)]],
  ['schematic', 'pass', { talos: { image: drbd }, spec: factory(built('siderolabs/drbd', 'a/zfs')) }, []],
  ['schematic', 'fail', { talos: { image: drbd }, spec: factory(built('a/zfs')) }, ['drbd', 'drbd']],
  ['schematic', 'fail', { talos: { image: drbd }, spec: { talos: { version: 'v1.14.5' } } }, ['drbd']],
  ['schematic', 'fail', { talos: { image: drbd } }, ['drbd']],
  ['schematic', 'fail', { talos: { image: drbd }, spec: factory('e'.repeat(64)) }, ['e'.repeat(64)]],
  [
    'schematic',
    'unknown',
    { talos: { image: drbd }, spec: { talos: { version: 'v1.13.9', installer: 'mine/installer' } } },
    [],
  ],
  [
    'schematic',
    'unknown',
    { talos: { image: undefined as never, unknown: [{ fact: 'image', why: 'not supported' }] } },
    ['not supported'],
  ],
  ['drbd-transport', 'pass', { talos: { image: drbd }, spec: storage('v1.14.5') }, ['v1.14.5']],
  ['drbd-transport', 'pass', { spec: { talos: { version: 'v1.14.4' } } }, []],
  ['drbd-transport', 'fail', { spec: storage('v1.14.4') }, []],
  [
    'drbd-transport',
    'pass',
    {
      spec: {
        ...storage('v1.14.0'),
        patches: {
          all: [{ inline: 'apiVersion: v1alpha1\nkind: KernelModuleConfig\nname: drbd_transport_tcp\n' }],
          controlplane: [],
          worker: [],
        },
      },
    },
    ['drbd_transport_tcp'],
  ],
  [
    'drbd-transport',
    'unknown',
    { talos: { image: undefined as never }, spec: { talos: { version: 'v1.14.4', schematic: 'e'.repeat(64) } } },
    [],
  ],
  ['install-disk', 'pass', {}, ['S1']],
  ['install-disk', 'fail', { talos: { disks: [disk('X')] } }, []],
  [
    'install-disk',
    'fail',
    { entry: { disk: { transport: 'nvme' } }, talos: { disks: [disk('A'), disk('B', { name: 'nvme1n1' })] } },
    [2],
  ],
  [
    'install-disk',
    'fail',
    { entry: { disk: { transport: 'nvme' } }, talos: { disks: [disk('', { serial: undefined as never })] } },
    [],
  ],
  ['install-disk', 'fail', { entry: { disk: { serial: 'S1', except: [{ transport: 'nvme' }] } } }, ['S1']],
  ['install-disk', 'unknown', { talos: { disks: [] } }, []],
  [
    'install-disk-content',
    'pass',
    {},
    // The golden output must not claim that the disk is empty: Talos recognizes only a dozen formats.
    ['/dev/nvme0n1'],
  ],
  [
    'install-disk-content',
    'pass',
    { talos: { disks: [disk('S1', { signatures: ['gpt', 'ext4 on nvme0n1p1'] })] } },
    ['gpt', 'ext4', 'nvme0n1p1'],
  ],
  [
    'install-disk-content',
    'fail',
    { talos: { disks: [disk('S1', { isUnprobed: true })], bootMark: '2026-09-11T09:40:00Z' } },
    [],
  ],
  ['install-disk-content', 'pending', { talos: { disks: [disk('S1', { isUnprobed: true })] } }, []],
  ['install-disk-content', 'unknown', { talos: { disks: [] } }, []],
  ['install-disk-size', 'pass', {}, [480]],
  ['install-disk-size', 'fail', { talos: { disks: [disk('S1', { sizeBytes: 4_000_000_000n })] } }, [4]],
  ['install-disk-size', 'unknown', { talos: { disks: [disk('S1', { sizeBytes: 0n })] } }, []],
  ['install-disk-fixed', 'pass', {}, []],
  ['install-disk-fixed', 'fail', { talos: { disks: [disk('S1', { transport: 'usb' })] } }, []],
  ['install-disk-fixed', 'unknown', { talos: { disks: [disk('S1', { transport: '' })] } }, []],
  [
    'install-disk-alone',
    'pass',
    { talos: { disks: [disk('S1', { signatures: ['lvm2-pv'] }), disk('D', { name: 'sdb', signatures: ['gpt'] })] } },
    [],
  ],
  [
    'install-disk-alone',
    'fail',
    {
      talos: {
        disks: [
          disk('S1', { signatures: ['gpt', 'lvm2-pv on nvme0n1p2'] }),
          disk('D', { name: 'sdb', path: '/dev/sdb', signatures: ['lvm2-pv'] }),
        ],
      },
    },
    ['/dev/nvme0n1', '/dev/sdb', 'lvm2'],
  ],
  ['install-disk-alone', 'pending', { talos: { disks: [disk('S1', { isUnprobed: true })] } }, []],
  [
    'install-disk-alone',
    'pending',
    { talos: { disks: [disk('S1', { signatures: ['lvm2-pv'] }), unread] } },
    ['/dev/sdb'],
  ],
  [
    'install-disk-alone',
    'fail',
    { talos: { disks: [disk('S1', { signatures: ['lvm2-pv'] }), unread], bootMark: '2026-09-11T09:40:00Z' } },
    ['/dev/sdb'],
  ],
  ['install-disk-alone', 'pass', { talos: { disks: [disk('S1', { signatures: ['gpt'] }), unread] } }, []],
  ['install-disk-alone', 'unknown', { talos: { disks: [] } }, []],
  ['old-install', 'pass', {}, []],
  ['old-install', 'fail', { talos: { systemDisk: 'sdb' } }, ['/dev/sdb']],
  [
    'old-install',
    'fail',
    { talos: { leftovers: [{ disk: 'sdb', partition: 'sdb2', label: 'META', mayHold: 'metadata' }] } },
    [],
  ],
  ['old-install', 'pending', { talos: { disks: [disk('S1'), unread] } }, ['/dev/sdb']],
  [
    'old-install',
    'unknown',
    { talos: { disks: [disk('S1'), unread], bootMark: '2026-09-11T09:40:00Z' } },
    ['/dev/sdb'],
  ],
  ['old-install', 'pass', { talos: { disks: [disk('S1'), { ...unread, sizeBytes: 0n }] } }, []],
  [
    'data-disks',
    'pass',
    { talos: { disks: [disk('S1'), disk('D', { name: 'sdb', path: '/dev/sdb', signatures: ['xfs'] })] } },
    ['/dev/sdb', 'D', 'xfs'],
  ],
  ['data-disks', 'pass', {}, []],
  [
    'data-disks',
    'pass',
    { entry: { storage: [{ serial: 'D' }] }, talos: { disks: [disk('S1'), disk('D', { name: 'sdb' })] } },
    ['D'],
  ],
  [
    'data-disks',
    'fail',
    { entry: { storage: [{ wwid: 'naa.5' }] }, talos: { disks: [disk('S1'), disk('D', { name: 'sdb' })] } },
    ['naa.5', 'D'],
  ],
  ['data-disks', 'unknown', { talos: { disks: [] } }, []],
  ['disk-latency', 'pass', { entry: { role: 'worker' } }, []],
  ['disk-latency', 'fail', { talos: { disks: [disk('S1', { rotational: true })] } }, []],
  ['disk-latency', 'unknown', {}, []],
  ['link-speed', 'pass', {}, [10000]],
  ['link-speed', 'fail', { talos: { links: [port({ speedMbit: 100 })] } }, [100, 1000]],
  ['link-speed', 'fail', { talos: { links: [port({ isUp: false })] } }, ['eno1']],
  ['link-speed', 'unknown', { talos: { links: [port()] } }, []],
  ['bond', 'pass', {}, []],
  ['bond', 'pass', { entry: bond() }, ['eno1', 'bond0']],
  ['bond', 'fail', { entry: bond({ members: [{ mac: mac(8) }] }) }, ['cp-1', '52:54:00:00:00:08']],
  ['bond', 'fail', { entry: bond({ members: [{ name: 'eno*' }], count: 2 }) }, [2, 'eno1']],
  ['bond', 'fail', { entry: bond(), talos: { links: [port({ isUp: false })] } }, []],
  ['bond', 'unknown', { entry: bond({ mode: '802.3ad' }) }, []],
  ['bond', 'pass', { entry: lacp, talos: { links: bonded(20_000) } }, [20000, 20000]],
  ['bond', 'fail', { entry: lacp, talos: { links: bonded(10_000) } }, [10000, 20000]],
  ['bond', 'unknown', { entry: lacp, talos: { links: bonded(20_000, 'active-backup') } }, []],
  ['bond', 'unknown', { entry: lacp, talos: { links: bonded(20_000, '802.3ad', ['eno1']) } }, []],
  ['mtu', 'pass', {}, [1500, 'eno1', 1500]],
  ['mtu', 'fail', { entry: { network: { mtu: 9000 } } }, [9000, 'cp-2', 'cp-3', 'node-1']],
  ['mtu', 'fail', { probes: { packets: { kind: 'lost', sizeBytes: 1500 } } }, [1500]],
  ['mtu', 'pass', { ...jumbo, probes: { packets: { kind: 'delivered', sizeBytes: 9000 } } }, [9000]],
  ['mtu', 'unknown', jumbo, [1500, 9000]],
  ['mtu', 'unknown', { probes: { packets: { kind: 'not-probed', why: 'a firewall' } } }, ['a firewall']],
  ['mtu', 'unknown', { probes: { packets: undefined as never }, talos: { links: [] } }, []],
  ['address-free', 'pass', {}, []],
  ['address-free', 'pass', { probes: { address: { kind: 'in-use', mac: mac(1) } } }, []],
  [
    'address-free',
    'fail',
    { probes: { address: { kind: 'in-use', mac: mac(7) } } },
    ['10.0.0.11', '52:54:00:00:00:07'],
  ],
  ['address-free', 'fail', { probes: { address: { kind: 'local' } } }, []],
  [
    'address-free',
    'fail',
    { others: [...others, observationOf(4, { addresses: [{ link: 'eno1', cidr: '10.0.0.11/24' }] })] },
    ['52:54:00:00:00:04'],
  ],
  ['address-free', 'unknown', { probes: { address: { kind: 'not-probed', why: 'no ARP' } } }, []],
  ['clock', 'pass', {}, ['0.0']],
  ['clock', 'pass', { probes: { clock: { ...clock, aheadOfUs: -3000 } } }, ['3.0']],
  ['clock', 'fail', { probes: { clock: { ...clock, aheadOfUs: 60_000 } } }, ['60.0']],
  [
    'clock',
    'unknown',
    {
      spec: { network: { ...healthySpec.network, timeServers: [] }, airGap: { address: '10.0.0.2' } },
      probes: { clock: { ...clock, aheadOfUs: 60_000 } },
    },
    ['60.0'],
  ],
  [
    'clock',
    'fail',
    { probes: { clock: { kind: 'unknown', why: 'x' } }, talos: { bootMark: '2026-09-11T11:00:00Z' } },
    ['3600.0'],
  ],
  ['clock', 'unknown', { probes: { clock: { kind: 'unknown', why: 'not supported' } } }, ['not supported']],
  ['time-sync', 'pass', {}, ['ntp.example']],
  ['time-sync', 'fail', { probes: { clock: { ...clock, itsServer: { name: 's', ahead: -9000 } } } }, ['9.0']],
  ['time-sync', 'unknown', { probes: { clock: { kind: 'unknown', why: 'no way there' } } }, ['no way there']],
];

describe('the preflight checks of a machine', () => {
  it.each(cases)('%s: %s', (id, status, change, values) => {
    const finding = machineChecks.find((check) => check.id === id)!.evaluate(machineSubject(change));
    expect(finding.status).toBe(status);
    for (const value of values) expect(finding.says).toMatch(mentions(value));
    expect(finding.hint === undefined).toBe(status === 'pass');
  });

  it('match their golden output', async () => {
    const lines = cases.map(([id, , change]) => {
      const { status, says } = machineChecks.find((check) => check.id === id)!.evaluate(machineSubject(change));
      return `${id} ${status}: ${says}\n`;
    });
    await expect(lines.join('')).toMatchFileSnapshot('../../test/golden/machine-checks.txt');
  });

  it('each have a failing, a passing and an unknown or pending test case', () => {
    for (const { id, isOfFile } of machineChecks) {
      const covered = new Set<string>(
        cases.filter(([of]) => of === id).map(([, status]) => (status === 'pending' ? 'unknown' : status)),
      );
      const wanted = isOfFile === true ? ['pass', 'fail'] : ['pass', 'fail', 'unknown'];
      expect([id, wanted.filter((status) => !covered.has(status))]).toEqual([id, []]);
    }
    expect(cases.map(([id]) => id).filter((id) => !catalog.has(id))).toEqual([]);
  });

  it('never pass for an unreachable machine if they need its facts', () => {
    const needs = machineChecks.filter(({ id, isOfFile }) => isOfFile !== true && id !== 'bmc' && id !== 'bond');
    for (const { id, evaluate } of needs) {
      const { status } = evaluate(
        machineSubject({ isSilent: true, machine: { uuid: undefined as never }, entry: { mac: undefined } }),
      );
      expect([id, status]).not.toEqual([id, 'pass']);
    }
  });

  it('are each listed by id in docs/checks.md', () => {
    const page = readFileSync('docs/checks.md', 'utf8');
    const rows = [...page.matchAll(/^\| `([a-z-]+)`/gm)].map(([, id]) => id);
    expect(rows.toSorted()).toEqual([...catalog.keys()].toSorted());
  });
});

describe('checkMachine', () => {
  const slow = observationOf(1, { links: [port({ speedMbit: 100 })] });
  const input = {
    spec: healthySpec,
    rack: rackOf(slow, observationOf(2), observationOf(3), observationOf(4)),
    probes: { rack: {}, machines: new Map() },
    now,
  };

  it('reports the blocking checks of the given machine only', () => {
    expect(describeBlockers(checkMachine('cp-1', { ...input, overrides: [] }))).toEqual([
      mentioning('link-speed', 'eno1', 100, 1000),
    ]);
    expect(describeBlockers(checkMachine('cp-2', { ...input, overrides: [] }))).toEqual([]);
  });

  it.each([
    ['for this machine', { check: 'link-speed', machine: 'cp-1', reason: 'lab' }, false],
    ['for all machines', { check: 'link-speed', reason: 'lab' }, false],
    ['for another machine', { check: 'link-speed', machine: 'cp-2', reason: 'lab' }, true],
    ['for another check', { check: 'mtu', reason: 'lab' }, true],
  ])('applies an override %s only where it matches', (_what, override, blocks) => {
    const results = checkMachine('cp-1', { ...input, overrides: [override] });
    const result = results.find(({ check }) => check === 'link-speed')!;
    expect(result.status).toBe('fail');
    expect(isBlocking(result)).toBe(blocks);
  });

  it('ignores any override of a check that protects data', () => {
    const old = { leftovers: [{ disk: 'sdb', partition: 'sdb2', label: 'META', mayHold: 'metadata' as const }] };
    const rack = rackOf(observationOf(1, old), observationOf(2), observationOf(3), observationOf(4));
    const overrides = [{ check: 'old-install', reason: 'lab' }];
    expect(describeBlockers(checkMachine('cp-1', { ...input, rack, overrides }))).toEqual([
      mentioning('old-install', '/dev/sdb'),
    ]);
  });
});
