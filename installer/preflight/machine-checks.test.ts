import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isBlocking } from '../../core/plan/check-result.ts';
import type { TalosSettings } from '../../core/rack-spec/keys/talos-settings.ts';
import type { MachineNetwork } from '../../core/rack-spec/rack-spec.ts';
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
const clock = { kind: 'told', aheadOfUs: 0, roundTrip: 4, itsServer: { name: 's', ahead: 0 } } as const;

/** For each check: inputs that make it fail, pass and be unknown, and the expected message. */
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

const cases: readonly (readonly [string, Status, Change, RegExp])[] = [
  ['mirror-disk', 'pass', mirrored(), /\/dev\/sdb/],
  ['mirror-disk', 'pass', mirrored(array('rackwright-system', disk('A').name, 'sdb')), /\/dev\/sdb/],
  ['mirror-disk', 'fail', mirrored(array('home', disk('A').name, 'sdb')), /md127/],
  ['mirror-disk', 'fail', mirrored(array('rackwright-system', 'sdb')), /md127/],
  ['mirror-disk', 'fail', mirrored(disk('C', { name: 'sdc' })), /several/],
  ['mirror-disk', 'unknown', { ...mirrored(), talos: { disks: [] } }, /./],
  [
    'install-disk-fixed',
    'fail',
    { ...mirrored(), talos: { disks: [disk('A'), disk('B', { name: 'sdb', path: '/dev/sdb', transport: 'usb' })] } },
    /\/dev\/sdb/,
  ],
  ['tpm', 'pass', { entry: tpm, talos: { hardware: { hasTpm: true } } }, /TPM/],
  ['tpm', 'fail', { entry: tpm, talos: { hardware: { hasTpm: false } } }, /TPM/],
  ['tpm', 'unknown', { entry: tpm }, /TPM/],
  ['kms', 'pass', { entry: kms, probes: { kms: { kind: 'responds' } } }, /kms\.example/],
  ['kms', 'fail', { entry: kms, probes: { kms: { kind: 'refused', why: 'ECONNREFUSED' } } }, /ECONNREFUSED/],
  ['kms', 'unknown', { entry: kms, probes: { kms: { kind: 'unknown', why: 'ENOTFOUND' } } }, /ENOTFOUND/],
  ['reachable', 'pass', {}, /Talos v1.13.9 is reachable at 10.0.0.101/],
  ['reachable', 'fail', { talos: { mode: 'configured', stage: 'running' } }, /is already configured/],
  [
    'reachable',
    'unknown',
    { isSilent: true, machine: { lastReading: { at: 0, observation: observationOf(1) } } },
    /is unreachable now/,
  ],
  ['identity', 'pass', {}, /UUID 4c4c4544-0042-3510-8052-b4c04f593101/],
  ['identity', 'pass', { machine: { uuid: '00000000-0000-0000-0000-000000000000' } }, /its MAC address 52:54/],
  ['identity', 'fail', { machine: { conflicts: [{ mac: mac(1), others: ['cp-9'] }] } }, /shared by cp-1 and cp-9/],
  [
    'identity',
    'fail',
    {
      machine: { uuid: '03000200-0400-0500-0006-000700080009' },
      entry: { mac: undefined, uuid: '03000200-0400-0500-0006-000700080009' },
    },
    /many boards/,
  ],
  ['identity', 'pending', { isAbsent: true }, /cp-1 is not reachable yet/],
  [
    'identity',
    'fail',
    { machine: { rivals: ['x', 'y'].map((one) => ({ address: `10.0.0.${one}`, fingerprint: one })) } },
    /10.0.0.x with the certificate x and 10.0.0.y with .* claim to be cp-1/,
  ],
  ['certificate', 'pass', { entry: { fingerprint: 'print-1' } }, /expected fingerprint print-1/],
  ['certificate', 'fail', { entry: { fingerprint: 'print-9' } }, /presents print-1 instead of the expected print-9/],
  ['certificate', 'unknown', {}, /No fingerprint was given for cp-1; it presents print-1/],
  ['hostname', 'pass', {}, /cp-1 is valid/],
  ['hostname', 'fail', { entry: { name: 'CP_1' } }, /not a valid hostname/],
  ['hostname', 'fail', { entry: { name: 'cp-2' } }, /2 machines are named cp-2/],
  ['bmc', 'pass', {}, /10.1.0.11 is reachable \(Redfish 1.15.0\)/],
  [
    'bmc',
    'fail',
    { probes: { bmc: { kind: 'silent', address: '10.1.0.11', why: 'no answer' } } },
    /10.1.0.11 is unreachable/,
  ],
  ['bmc', 'unknown', { probes: { bmc: undefined as never } }, /names no BMC/],
  ['cpu', 'pass', {}, /16 cores/],
  ['cpu', 'fail', { talos: { hardware: { processors: [{ cores: 1 }] } } }, /1 core; a controlplane needs 2/],
  ['cpu', 'unknown', { talos: { hardware: {} } }, /is (unknown|not known)/],
  ['cpu', 'unknown', { talos: { hardware: { processors: [{ model: 'x' }] } } }, /is (unknown|not known)/],
  ['memory', 'pass', {}, /65536 MiB/],
  ['memory', 'fail', { talos: { hardware: { memory: { totalMiB: 1024, modules: [] } } } }, /1024 MiB/],
  [
    'memory',
    'unknown',
    { talos: { hardware: {}, unknown: [{ fact: 'memory', why: 'not supported' }] } },
    /not supported/,
  ],
  ['firmware-mode', 'pass', {}, /UEFI/],
  ['firmware-mode', 'fail', { talos: { hardware: { firmwareMode: 'bios' } } }, /BIOS mode/],
  ['firmware-mode', 'unknown', { talos: { hardware: {} } }, /is (unknown|not known)/],
  ['secure-boot', 'pass', {}, /off/],
  ['secure-boot', 'fail', { talos: { hardware: { secureBoot: true } } }, /is not signed/],
  [
    'secure-boot',
    'pass',
    { talos: { hardware: { secureBoot: true } }, spec: { talos: { version: 'v1.13.9', secureBoot: true } } },
    /signed/,
  ],
  ['secure-boot', 'unknown', { talos: { hardware: {} } }, /is (unknown|not known)/],
  ['talos-version', 'pass', { talos: { version: 'v1.14.0' } }, /v1.14.0/],
  ['talos-version', 'fail', { talos: { version: 'v1.12.3' } }, /booted Talos v1.12.3/],
  ['talos-version', 'unknown', { talos: { version: 'unknown' } }, /Talos unknown/],
  ['schematic', 'pass', {}, /without extensions; the default installer/],
  [
    'schematic',
    'pass',
    { talos: { image: drbd }, spec: factory(drbd.schematic) },
    /booted the schematic d+, which will be/,
  ],
  ['schematic', 'pass', { talos: { image: drbd }, spec: factory(built('siderolabs/drbd', 'a/zfs')) }, /includes them/],
  ['schematic', 'fail', { talos: { image: drbd }, spec: factory(built('a/zfs')) }, /booted with drbd .* lacks drbd/],
  [
    'schematic',
    'fail',
    { talos: { image: drbd }, spec: { talos: { version: 'v1.14.5' } } },
    /the schematic 3765\w+ lacks drbd/,
  ],
  ['schematic', 'fail', { talos: { image: drbd } }, /the default installer lacks drbd/],
  ['schematic', 'fail', { talos: { image: drbd }, spec: factory('e'.repeat(64)) }, /the schematic e+ is different/],
  [
    'schematic',
    'unknown',
    { talos: { image: drbd }, spec: { talos: { version: 'v1.13.9', installer: 'mine/installer' } } },
    /does not show whether/,
  ],
  [
    'schematic',
    'unknown',
    { talos: { image: undefined as never, unknown: [{ fact: 'image', why: 'not supported' }] } },
    /not supported/,
  ],
  [
    'drbd-transport',
    'pass',
    { talos: { image: drbd }, spec: storage('v1.14.5') },
    /v1\.14\.5 loads the DRBD modules on demand/,
  ],
  ['drbd-transport', 'pass', { spec: { talos: { version: 'v1.14.4' } } }, /does not include DRBD/],
  ['drbd-transport', 'fail', { spec: storage('v1.14.4') }, /could not connect to its peers/],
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
    /config loads drbd_transport_tcp/,
  ],
  [
    'drbd-transport',
    'unknown',
    { talos: { image: undefined as never }, spec: { talos: { version: 'v1.14.4', schematic: 'e'.repeat(64) } } },
    /is unknown whether/,
  ],
  ['install-disk', 'pass', {}, /serial S1/],
  ['install-disk', 'fail', { talos: { disks: [disk('X')] } }, /matches none/],
  [
    'install-disk',
    'fail',
    { entry: { disk: { transport: 'nvme' } }, talos: { disks: [disk('A'), disk('B', { name: 'nvme1n1' })] } },
    /2 disks/,
  ],
  [
    'install-disk',
    'fail',
    { entry: { disk: { transport: 'nvme' } }, talos: { disks: [disk('', { serial: undefined as never })] } },
    /no unique serial/,
  ],
  [
    'install-disk',
    'fail',
    { entry: { disk: { serial: 'S1', except: [{ transport: 'nvme' }] } } },
    /\(serial S1\) matches none of/,
  ],
  ['install-disk', 'unknown', { talos: { disks: [] } }, /reports no disks/],
  [
    'install-disk-content',
    'pass',
    {},
    // It must not claim that the disk is empty: Talos recognizes only a dozen formats.
    /^Talos found no known signature on \/dev\/nvme0n1\.$/,
  ],
  [
    'install-disk-content',
    'pass',
    { talos: { disks: [disk('S1', { signatures: ['gpt', 'ext4 on nvme0n1p1'] })] } },
    /gpt, ext4 on nvme0n1p1: all of it/,
  ],
  [
    'install-disk-content',
    'fail',
    { talos: { disks: [disk('S1', { isUnprobed: true })], bootMark: '2026-09-11T09:40:00Z' } },
    /since it booted/,
  ],
  [
    'install-disk-content',
    'pending',
    { talos: { disks: [disk('S1', { isUnprobed: true })] } },
    /has not probed .* yet/,
  ],
  ['install-disk-content', 'unknown', { talos: { disks: [] } }, /does not resolve to one install disk/],
  ['install-disk-size', 'pass', {}, /480 GB/],
  ['install-disk-size', 'fail', { talos: { disks: [disk('S1', { sizeBytes: 4_000_000_000n })] } }, /4 GB/],
  ['install-disk-size', 'unknown', { talos: { disks: [disk('S1', { sizeBytes: 0n })] } }, /does not report its size/],
  ['install-disk-fixed', 'pass', {}, /by nvme/],
  ['install-disk-fixed', 'fail', { talos: { disks: [disk('S1', { transport: 'usb' })] } }, /by usb/],
  ['install-disk-fixed', 'unknown', { talos: { disks: [disk('S1', { transport: '' })] } }, /is (unknown|not known)/],
  [
    'install-disk-alone',
    'pass',
    { talos: { disks: [disk('S1', { signatures: ['lvm2-pv'] }), disk('D', { name: 'sdb', signatures: ['gpt'] })] } },
    /No other disk/,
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
    /\/dev\/nvme0n1 and \/dev\/sdb contain lvm2/,
  ],
  ['install-disk-alone', 'pending', { talos: { disks: [disk('S1', { isUnprobed: true })] } }, /not known yet/],
  [
    'install-disk-alone',
    'pending',
    { talos: { disks: [disk('S1', { signatures: ['lvm2-pv'] }), unread] } },
    /of \/dev\/sdb are not known yet/,
  ],
  [
    'install-disk-alone',
    'fail',
    { talos: { disks: [disk('S1', { signatures: ['lvm2-pv'] }), unread], bootMark: '2026-09-11T09:40:00Z' } },
    /has not probed \/dev\/sdb since/,
  ],
  ['install-disk-alone', 'pass', { talos: { disks: [disk('S1', { signatures: ['gpt'] }), unread] } }, /No other disk/],
  ['install-disk-alone', 'unknown', { talos: { disks: [] } }, /does not resolve to one install disk/],
  ['old-install', 'pass', {}, /No disk has/],
  ['old-install', 'fail', { talos: { systemDisk: 'sdb' } }, /old Talos install is on \/dev\/sdb/],
  [
    'old-install',
    'fail',
    { talos: { leftovers: [{ disk: 'sdb', partition: 'sdb2', label: 'META', mayHold: 'metadata' }] } },
    /sdb/,
  ],
  ['old-install', 'pending', { talos: { disks: [disk('S1'), unread] } }, /of \/dev\/sdb are not known yet/],
  [
    'old-install',
    'unknown',
    { talos: { disks: [disk('S1'), unread], bootMark: '2026-09-11T09:40:00Z' } },
    /has not probed \/dev\/sdb since/,
  ],
  ['old-install', 'pass', { talos: { disks: [disk('S1'), { ...unread, sizeBytes: 0n }] } }, /No disk has/],
  [
    'data-disks',
    'pass',
    { talos: { disks: [disk('S1'), disk('D', { name: 'sdb', path: '/dev/sdb', signatures: ['xfs'] })] } },
    /Not written: \/dev\/sdb .*serial D \(xfs\)/,
  ],
  ['data-disks', 'pass', {}, /no other disk/],
  [
    'data-disks',
    'pass',
    { entry: { storage: [{ serial: 'D' }] }, talos: { disks: [disk('S1'), disk('D', { name: 'sdb' })] } },
    /Not written: .*serial D/,
  ],
  [
    'data-disks',
    'fail',
    { entry: { storage: [{ wwid: 'naa.5' }] }, talos: { disks: [disk('S1'), disk('D', { name: 'sdb' })] } },
    /storage selector \(wwid naa\.5\) matches no disk.*serial D/,
  ],
  ['data-disks', 'unknown', { talos: { disks: [] } }, /is (unknown|not known)/],
  ['disk-latency', 'pass', { entry: { role: 'worker' } }, /does not run etcd/],
  ['disk-latency', 'fail', { talos: { disks: [disk('S1', { rotational: true })] } }, /rotational/],
  ['disk-latency', 'unknown', {}, /cannot be measured/],
  ['link-speed', 'pass', {}, /10000 Mbit/],
  ['link-speed', 'fail', { talos: { links: [port({ speedMbit: 100 })] } }, /100 Mbit\/s; 1000/],
  ['link-speed', 'fail', { talos: { links: [port({ isUp: false })] } }, /No link on eno1/],
  ['link-speed', 'unknown', { talos: { links: [port()] } }, /no speed is reported/],
  ['bond', 'pass', {}, /no bond/],
  ['bond', 'pass', { entry: bond() }, /eno1 of bond0 is up/],
  ['bond', 'fail', { entry: bond({ members: [{ mac: mac(8) }] }) }, /No interface of cp-1 matches 52:54:00:00:00:08/],
  [
    'bond',
    'fail',
    { entry: bond({ members: [{ name: 'eno*' }], count: 2 }) },
    /2 members, but its selectors match eno1/,
  ],
  ['bond', 'fail', { entry: bond(), talos: { links: [port({ isUp: false })] } }, /No link/],
  ['bond', 'unknown', { entry: bond({ mode: '802.3ad' }) }, /booted without one/],
  ['bond', 'pass', { entry: lacp, talos: { links: bonded(20_000) } }, /20000 of 20000 Mbit\/s: LACP uses all members/],
  ['bond', 'fail', { entry: lacp, talos: { links: bonded(10_000) } }, /10000 of 20000 Mbit\/s: LACP does not use all/],
  ['bond', 'unknown', { entry: lacp, talos: { links: bonded(20_000, 'active-backup') } }, /booted without one/],
  ['bond', 'unknown', { entry: lacp, talos: { links: bonded(20_000, '802.3ad', ['eno1']) } }, /booted without one/],
  ['mtu', 'pass', {}, /packet of 1500 bytes from this computer reaches it; current MTU: eno1 1500/],
  ['mtu', 'fail', { entry: { network: { mtu: 9000 } } }, /\(9000\) differs from that of cp-2, cp-3, node-1/],
  [
    'mtu',
    'fail',
    { probes: { packets: { kind: 'lost', sizeBytes: 1500 } } },
    /1500 bytes .* does not reach it, but a small one/,
  ],
  ['mtu', 'pass', { ...jumbo, probes: { packets: { kind: 'through', sizeBytes: 9000 } } }, /packet of 9000/],
  ['mtu', 'unknown', jumbo, /packet of 1500 bytes .* reaches it; 9000 bytes could not be tested/],
  [
    'mtu',
    'unknown',
    { probes: { packets: { kind: 'unasked', why: 'a firewall' } } },
    /could not be tested: a firewall/,
  ],
  [
    'mtu',
    'unknown',
    { probes: { packets: undefined as never }, talos: { links: [] } },
    /not yet; its current MTU is unknown/,
  ],
  ['address-free', 'pass', {}, /is not in use/],
  [
    'address-free',
    'pass',
    { probes: { address: { kind: 'somebody', mac: mac(1) } } },
    /already belongs to this machine/,
  ],
  [
    'address-free',
    'fail',
    { probes: { address: { kind: 'somebody', mac: mac(7) } } },
    /10.0.0.11 is in use by 52:54:00:00:00:07/,
  ],
  ['address-free', 'fail', { probes: { address: { kind: 'ourselves' } } }, /this computer/],
  [
    'address-free',
    'fail',
    { others: [...others, observationOf(4, { addresses: [{ link: 'eno1', cidr: '10.0.0.11/24' }] })] },
    /is in use by 52:54:00:00:00:04/,
  ],
  ['address-free', 'unknown', { probes: { address: { kind: 'unasked', why: 'no ARP' } } }, /no ARP/],
  ['clock', 'pass', {}, /0.0 s ahead/],
  ['clock', 'pass', { probes: { clock: { ...clock, aheadOfUs: -3000 } } }, /3.0 s behind .* more than recommended/],
  ['clock', 'fail', { probes: { clock: { ...clock, aheadOfUs: 60_000 } } }, /60.0 s ahead/],
  [
    'clock',
    'fail',
    { probes: { clock: { kind: 'untold', why: 'x' } }, talos: { bootMark: '2026-09-11T11:00:00Z' } },
    /3600.0 s in the future/,
  ],
  ['clock', 'unknown', { probes: { clock: { kind: 'untold', why: 'not supported' } } }, /not supported/],
  ['time-sync', 'pass', {}, /ntp.example/],
  ['time-sync', 'fail', { probes: { clock: { ...clock, itsServer: { name: 's', ahead: -9000 } } } }, /9.0 s behind s/],
  ['time-sync', 'unknown', { probes: { clock: { kind: 'untold', why: 'no way there' } } }, /no way there/],
];

describe('the preflight checks of a machine', () => {
  it.each(cases)('%s: %s', (id, status, change, words) => {
    const finding = machineChecks.find((check) => check.id === id)!.evaluate(machineSubject(change));
    expect(finding).toMatchObject({ status, says: expect.stringMatching(words) as string });
    expect(finding.hint === undefined).toBe(status === 'pass');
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
      'link-speed: eno1 runs at 100 Mbit/s; 1000 Mbit/s is required.',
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
      'old-install: An old Talos install is on /dev/sdb.',
    ]);
  });
});
