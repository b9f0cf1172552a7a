import { describe, expect, it } from 'vitest';
import { Fault } from '../../core/fault.ts';
import { inMaintenance } from '../../core/machines/in-maintenance.fixture.ts';
import { type Disk, type Machine, machineIdOf } from '../../core/machines/machine.ts';
import { parseMac } from '../../core/values/mac-address.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { recordedDisks } from '../../test/recorded/recorded-disks.ts';
import { parseRackFile } from '../file/parse-rack-file.ts';
import { resolveDisk } from '../machines/matching/resolve-disk.ts';
import { renderStarter } from './render-starter.ts';

const disk = (name: string, more: Partial<Disk> = {}): Disk => ({
  name,
  path: `/dev/${name}`,
  sizeBytes: 480n * 10n ** 9n,
  serial: `S-${name}`,
  transport: 'nvme',
  rotational: false,
  readOnly: false,
  signatures: [],
  ...more,
});
const machine = (last: number, ...disks: Disk[]): Machine => {
  const mac = parseMac(`52:54:00:00:00:0${last}`)!;
  const address = `10.0.0.20${last}`;
  return {
    id: machineIdOf(mac),
    macs: [mac],
    uuid: `4c4c4544-0042-3510-8052-b4c04f59313${last}`,
    address,
    talos: {
      address,
      ...inMaintenance,
      links: [{ name: 'eno1', mac, isUp: true, isPhysical: true }],
      addresses: [{ link: 'eno1', cidr: `${address}/24` }],
      disks,
      hardware: { system: { vendor: 'Dell', product: 'R650', serial: `TAG${last}\nname: evil` } },
    },
  };
};
const starter = (...machines: Machine[]) =>
  renderStarter({ name: 'lab', talosVersion: 'v1.13.9', kubernetesVersion: 'v1.34.1', machines });
const filled = (text: string) =>
  text.replace('interface: CHANGE-ME', 'interface: eno1').replace('vip: CHANGE-ME', 'vip: 10.0.0.10');
const problemsOf = (text: string) => {
  try {
    parseRackFile('rack.yaml', text);
    return [];
  } catch (thrown) {
    if (thrown instanceof Fault) return thrown.places.map(({ path }) => path);
    throw thrown;
  }
};

describe('renderStarter', () => {
  it('is a valid rack file once the placeholders are filled in', () => {
    const text = starter(...[3, 1, 2, 4].map((last) => machine(last, disk('a', { serial: `S-${last}` }))));
    expect([...new Set(problemsOf(text))]).toEqual(['network.vip']);
    const { spec } = parseRackFile('rack.yaml', filled(text));
    expect(spec.network).toMatchObject({ subnet: '10.0.0.0/24' });
    expect(
      spec.machines.map(({ name, role, mac, address, disk: selector }) => [name, role, mac, address, selector]),
    ).toEqual([
      ['cp-1', 'controlplane', '52:54:00:00:00:01', '10.0.0.201', { serial: 'S-1' }],
      ['cp-2', 'controlplane', '52:54:00:00:00:02', '10.0.0.202', { serial: 'S-2' }],
      ['cp-3', 'controlplane', '52:54:00:00:00:03', '10.0.0.203', { serial: 'S-3' }],
      ['node-4', 'worker', '52:54:00:00:00:04', '10.0.0.204', { serial: 'S-4' }],
    ]);
  });

  it('turns on TLS for LINSTOR and the metrics of etcd', () => {
    const { spec } = parseRackFile('rack.yaml', filled(starter(machine(1, disk('a')))));
    expect(spec.platform).toMatchObject({ linstorTls: true, monitoring: { etcd: true } });
  });

  it.each([
    [5, true],
    [6, false],
  ])('states whether control planes run workloads: with %i machines, %s', (count, isScheduled) => {
    const text = starter(...Array.from({ length: count }, (_, at) => machine(at + 1, disk('a'))));
    expect(text).toContain(`\n  scheduleOnControlPlanes: ${isScheduled}\n`);
  });

  it('is valid immediately if the operator supplied all values up front', () => {
    const machines = [machine(1, disk('a'))];
    const answers = { interfaceName: 'eno1', vip: '10.0.0.10', fluxUrl: 'oci://registry.lab/fleet' };
    const text = renderStarter({
      name: 'lab',
      talosVersion: 'v1.13.9',
      kubernetesVersion: 'v1.34.1',
      machines,
      ...answers,
    });
    expect(parseRackFile('rack.yaml', text).spec.flux?.source).toMatchObject({ kind: 'OCIRepository', tag: 'latest' });
  });

  it('lists several disks with their contents and is invalid until one is chosen', () => {
    const text = starter(machine(1, disk('a', { signatures: ['zfs'] }), disk('b')));
    expect(text).toMatch(mentions('serial: "S-a"', '/dev/a', '480 GB', 'S-a', 'zfs'));
    expect(text).toMatch(mentions('/dev/b', '480 GB', 'S-b'));
    expect(problemsOf(filled(text))).toEqual(['machines[0].disk']);
  });

  it('selects each kind of disk by the id that Talos reports', () => {
    const text = starter(machine(1, ...recordedDisks));
    const offered = [...text.matchAll(/^ {4}# {3}(.*?) {3}\D*?(\/dev\/\S+)/gm)].map(([, selector = '', path]) => {
      const { spec } = parseRackFile('rack.yaml', filled(text.replace('disk: {}', `disk: { ${selector} }`)));
      const found = resolveDisk(spec.machines[0]!.disk, recordedDisks);
      return [path, found.kind === 'one' && found.disk.path];
    });
    expect(offered).toEqual(['nvme0n1', 'sda', 'sdb', 'sdc', 'vda'].map((name) => [`/dev/${name}`, `/dev/${name}`]));
    expect(text).toMatch(/#.*\/dev\/sdd/);
  });

  it('omits disks that cannot be installed on, and notes disks without a unique id', () => {
    const text = starter(machine(1, disk('loop0', { transport: '' }), disk('cd', { readOnly: true }), disk('a')));
    expect(problemsOf(filled(text))).toEqual([]);
    const { serial: _, ...nameless } = disk('a');
    expect(problemsOf(filled(starter(machine(1, nameless))))).toEqual(['machines[0].disk']);
  });

  it('prevents YAML injection through strings reported by machines', () => {
    expect(starter(machine(1, disk('a', { model: 'x\n    disk: { serial: evil }' })))).not.toMatch(
      /^ *(name: evil|disk: .*evil)/m,
    );
    const steering = disk('a', { serial: 'S\u009b31m', model: 'M\u009b31m' });
    expect(starter(machine(1, steering), machine(2, steering, disk('b')))).not.toMatch(/[\u007f-\u009f]/);
  });

  it('explains the next step if no machine was discovered', () => {
    expect(starter()).toMatch(mentions('rackwright discover'));
    expect(problemsOf(filled(starter()).replace('subnet: CHANGE-ME', 'subnet: 10.0.0.0/24'))).toEqual([
      'machines',
      'machines',
    ]);
  });
});
