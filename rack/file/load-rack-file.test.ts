import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Fault } from '../../core/fault.ts';
import { mentions } from '../../test/fakes/mentions.ts';

import { loadRackFile } from './load-rack-file.ts';

const rack = (
  more: { talos?: string; all?: string; machine?: string; top?: string } = {},
) => `apiVersion: rackwright.dev/v1alpha1
kind: Rack
name: lab
talos: { version: ${more.talos ?? 'v1.13.9'} }
kubernetes: { version: v1.34.1 }
network: { interface: eno1, subnet: 10.0.0.0/24, vip: 10.0.0.10 }
boot: { uki: { amd64: uki.efi } }
flux: { manifest: install.yaml, source: { kind: OCIRepository, url: 'oci://registry.lab/fleet', tag: latest } }
machines:
  - name: cp-1
    role: controlplane
    mac: 52:54:00:00:00:01
    address: 10.0.0.11
    disk: { serial: S1 }
${more.machine ?? ''}patches:
  all:
${more.all ?? '    - file: all.yaml\n'}`;

const load = (text: string, files: Readonly<Record<string, string>> = {}) =>
  loadRackFile({ file: 'rack.yaml', text, directory: '/rack' }, { readText: (path) => Promise.resolve(files[path]) });

async function refusalOf(text: string, files: Readonly<Record<string, string>> = {}): Promise<Fault> {
  const loaded = await load(text, files).catch((thrown: unknown) => thrown);
  if (loaded instanceof Fault) return loaded;
  throw new Error('the rack file was accepted');
}

describe('loadRackFile', () => {
  it('loads patches from files and preserves the text of inline patches', async () => {
    const inline =
      '    - file: all.yaml\n    - inline:\n        machine:\n          files: [{ op: create, path: /var/x, permissions: 0644 }]\n';
    const { spec } = await load(rack({ all: inline }), { '/rack/all.yaml': 'machine:\n  sysctls: {}\n' });
    expect(spec.patches?.all).toEqual([
      { file: 'all.yaml', inline: 'machine:\n  sysctls: {}\n' },
      { inline: 'machine:\n  files: [{ op: create, path: /var/x, permissions: 0644 }]\n' },
    ]);
  });

  it('reports the location of a patch whose file is missing', async () => {
    const fault = await refusalOf(rack());
    expect(fault).toMatchObject({ code: 'installer/rack-file-invalid', exitCode: 4 });
    expect(fault.places).toEqual([{ file: 'rack.yaml', path: 'patches.all[0].file', line: 17, column: 7 }]);
    expect(fault.message).toMatch(mentions('all.yaml'));
  });

  it.each<[string, string, { path: string; line: number; column: number; says: RegExp }]>([
    [
      'an unknown key',
      'machine:\n  kubelets: {}\n',
      { path: 'machine.kubelets', line: 2, column: 3, says: mentions('machine.kubelets', 'v1.13') },
    ],
    [
      'a value that Talos would reject after the merge',
      'machine:\n  features:\n    nodeAddressSortAlgorithm: v9\n',
      { path: 'machine.features.nodeAddressSortAlgorithm', line: 3, column: 5, says: mentions('v1', 'v2') },
    ],
    ['invalid YAML', 'machine: [\n', { path: '', line: 2, column: 1, says: mentions('YAML') }],
    [
      'a different install disk',
      'machine:\n  install:\n    disk: /dev/sda\n',
      { path: 'machine.install.disk', line: 3, column: 5, says: mentions('machine.install.disk') },
    ],
    [
      'a deletion of the disk selector',
      'machine:\n  install:\n    diskSelector:\n      $patch: delete\n',
      {
        path: 'machine.install.diskSelector.serial',
        line: 3,
        column: 5,
        says: mentions('machine.install.diskSelector'),
      },
    ],
    [
      'a different endpoint',
      'cluster:\n  controlPlane:\n    endpoint: https://elsewhere:6443\n',
      { path: 'cluster.controlPlane.endpoint', line: 3, column: 5, says: mentions('network.endpoint') },
    ],
    [
      'a cluster secret',
      'cluster:\n  token: mine\n',
      { path: 'cluster.token', line: 2, column: 3, says: mentions('rackwright secrets import') },
    ],
    [
      'a different hostname',
      'apiVersion: v1alpha1\nkind: HostnameConfig\nhostname: mine\n',
      { path: 'hostname', line: 3, column: 1, says: mentions('network.domain') },
    ],
  ])('rejects a patch with %s and locates it in the patch file', async (_what, patch, { says: message, ...place }) => {
    const fault = await refusalOf(rack(), { '/rack/all.yaml': patch });
    expect(fault.places[0]).toEqual({ file: 'all.yaml', ...place });
    expect(fault.message).toMatch(message);
    expect(fault.message).toContain(`all.yaml:${place.line}:${place.column}`);
  });

  it('locates an error in an inline patch, written as a mapping or as a string', async () => {
    const mapping = '    - inline:\n        machine:\n          sysctl: {}\n';
    const asMapping = await refusalOf(rack({ all: mapping }));
    expect(asMapping.places).toEqual([
      { file: 'rack.yaml', path: 'patches.all[0] machine.sysctl', line: 19, column: 11 },
    ]);
    const asText = await refusalOf(rack({ all: '    - inline: |\n        machine:\n          sysctl: {}\n' }));
    expect(asText.places).toEqual(asMapping.places);
  });

  it('validates a machine patch for that machine and reports a shared patch once', async () => {
    const second = `  - name: node-1
    role: worker
    mac: 52:54:00:00:00:02
    address: 10.0.0.12
    disk: { serial: S2 }
    patches: [{ file: own.yaml }]
`;
    const files = { '/rack/all.yaml': 'machine: {oops: 1}\n', '/rack/own.yaml': 'cluster: {etcd: {image: x}}\n' };
    const fault = await refusalOf(rack({ machine: second }), files);
    expect(fault.places.map(({ file, path }) => [file, path])).toEqual([
      ['all.yaml', 'machine.oops'],
      ['own.yaml', 'cluster.etcd'],
    ]);
  });

  it('accepts JSON patches for the single-document config of Talos 1.11, unless they change the installer', async () => {
    const talos = 'v1.11.6';
    const good = '- op: add\n  path: /machine/sysctls\n  value: { vm.swappiness: "1" }\n';
    await expect(load(rack({ talos }), { '/rack/all.yaml': good })).resolves.toBeDefined();
    const bad = '- op: replace\n  path: /machine/install/image\n  value: mine\n';
    const fault = await refusalOf(rack({ talos }), { '/rack/all.yaml': bad });
    expect(fault.message).toMatch(mentions('machine.install.image', 'talos.installer'));
  });

  it('never quotes a value from a patch', async () => {
    const fault = await refusalOf(rack(), {
      '/rack/all.yaml': 'cluster:\n  token: CANARY-SECRET\n  x: CANARY-SECRET\n',
    });
    expect(fault.message).not.toContain('CANARY');
  });

  it.each([
    ['not an expression', 'machine.memoryGB >', mentions('CEL', 'EOF', 19)],
    ['based on an unknown fact', 'machine.memory > 1.0', mentions('No such key: memory', 9, 'uuid, macs')],
    ['not boolean', 'machine.uuid', mentions('classes.big.selector', 'string')],
  ])('rejects and locates a selector that is %s', async (_what, selector, message) => {
    const big = `{ role: worker, disk: { serial: X }, selector: ${selector}, count: 2, addresses: 10.0.0.50-10.0.0.59 }`;
    const fault = await refusalOf(`${rack({ all: '    - inline: { machine: {} }\n' })}classes:\n  big: ${big}\n`);
    expect(fault.places).toEqual([{ file: 'rack.yaml', path: 'classes.big.selector', line: 19, column: 45 }]);
    expect(fault.message).toMatch(message);
  });

  describe('maintenance configs', () => {
    const all = '    - inline: { machine: {} }\n';
    const volume = 'apiVersion: v1alpha1\nkind: UserVolumeConfig\nname: data\n';
    const logs = 'apiVersion: v1alpha1\nkind: KmsgLogConfig\nname: logs\nurl: udp://10.0.0.2:5514\n';
    const withKey = (text: string) => rack({ all }).replace('boot: {', `boot: { maintenanceConfig: [${text}], `);

    it('are read from files, like patches', async () => {
      const { spec } = await load(withKey('{ file: logs.yaml }'), { '/rack/logs.yaml': logs });
      expect(spec.boot.maintenanceConfig).toEqual([{ file: 'logs.yaml', inline: logs }]);
    });

    it('are rejected, with their location, if a kind is not allowed in maintenance mode', async () => {
      const fault = await refusalOf(withKey('{ file: more.yaml }'), { '/rack/more.yaml': `${logs}---\n${volume}` });
      expect(fault.places).toEqual([{ file: 'more.yaml', path: '', line: 6, column: 1 }]);
      expect(fault.message).toMatch(mentions('UserVolumeConfig data', 'BondConfig'));
    });

    it('are rejected if two entries for one machine contain the same document', async () => {
      const own = '    maintenanceConfig: [{ file: logs.yaml }]\n';
      const text = withKey('{ file: logs.yaml }').replace(
        '    disk: { serial: S1 }\n',
        `    disk: { serial: S1 }\n${own}`,
      );
      const fault = await refusalOf(text, { '/rack/logs.yaml': logs });
      expect(fault.message).toMatch(mentions('machines[0]', 'KmsgLogConfig logs'));
    });

    it('report a missing file by name', async () => {
      const fault = await refusalOf(withKey('{ file: none.yaml }'));
      expect(fault.places).toMatchObject([{ path: 'boot.maintenanceConfig[0].file' }]);
    });
  });

  it.each(['three-nodes', 'storage-rack', 'routed-site', 'gpu-rack'])(
    'loads examples/%s with its patches',
    async (name) => {
      const directory = join(import.meta.dirname, '../..', 'examples', name);
      const text = readFileSync(join(directory, 'rack.yaml'), 'utf8');
      const readText = (path: string) => Promise.resolve(readFileSync(path, 'utf8'));
      await expect(loadRackFile({ file: 'rack.yaml', text, directory }, { readText })).resolves.toBeDefined();
    },
  );
});
