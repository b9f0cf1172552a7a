import { describe, expect, it } from 'vitest';
import { platformLayers } from '../../cluster/index.ts';
import { checkPatches, installerExtensions, kernelModules } from '../../talos/index.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { rack } from './bad-rack-files.fixture.ts';
import { parseRackFile } from './parse-rack-file.ts';
import { withPlatformPatches } from './platform/platform-patches.ts';

const agent = 'nodeAgent: registry.lab/agent:1\n';
const disks = 'disks: { model: X }';

/** The pools of cp-1 are on line 21. */
function parse(
  pools: string,
  more = '',
  { version = 'v1.13.9', extensions = 'siderolabs/drbd, siderolabs/zfs', others = pools } = {},
) {
  const text = rack
    .replace(
      'v1.13.9',
      `${version}\n  schematic: { customization: { systemExtensions: { officialExtensions: [${extensions}] } } }`,
    )
    .replace('10.0.0.11', `10.0.0.11\n    storage: [${pools}]`)
    .replace('10.0.0.12', `10.0.0.12\n    storage: [${others}]`);
  return withPlatformPatches(parseRackFile('rack.yaml', text + more).spec);
}

describe('storage pools in a rack file', () => {
  const both = `{ ${disks}, mirror: true }, { name: bulk, kind: zfs, disks: [{ serial: A }, { serial: B }] }`;

  it('exclude all their disks from the install', () => {
    expect(parse(both, agent).machines[0]?.disk.except).toEqual([{ model: 'X' }, { serial: 'A' }, { serial: 'B' }]);
  });

  it.each(['v1.11.6', 'v1.12.7', 'v1.13.9', 'v1.14.5', 'v1.15.0'])(
    'add kernel modules and an LVM filter that Talos %s accepts',
    (version) => {
      const spec = parse(both, agent, { version });
      expect(checkPatches(spec, spec.machines[0]!).refused).toEqual([]);
      expect(kernelModules(spec, spec.machines[0]!)).toEqual([
        'drbd',
        'drbd_transport_tcp',
        'dm-thin-pool',
        'dm-raid',
        'zfs',
      ]);
      expect(JSON.stringify(spec.patches)).toContain('r|^/dev/drbd.*|');
    },
  );

  it.each([
    ['siderolabs/i915', ['i915', 'drbd', 'zfs']],
    ['siderolabs/zfs, siderolabs/drbd', ['zfs', 'drbd']],
  ])('append the extensions that are missing from %s', (extensions, all) => {
    expect(installerExtensions(parse(both, agent, { extensions }))).toEqual(all);
  });

  it('do not need DRBD with the local driver', () => {
    const spec = parse(`{ ${disks} }`, `${agent}storage: { driver: local }`, { extensions: 'siderolabs/zfs' });
    expect(kernelModules(spec, spec.machines[0]!)).toEqual(['dm-thin-pool']);
  });

  it.each([
    [
      `${agent}platform: { profile: minimal }`,
      [{ spec: { template: { spec: { containers: [{ image: 'registry.lab/agent:1' }] } } } }],
    ],
    [`${agent}platform: { profile: minimal, without: [node-agent] }`, undefined],
    ['platform: { profile: minimal }', undefined],
  ])('make Flux install the node agent only when needed: %j', (more, objects) => {
    const layer = platformLayers(parse(`{ ${disks} }`, more)).find(({ id }) => id === 'node-agent');
    expect({ objects: layer?.objects }).toMatchObject({ objects });
  });

  it('get StorageClasses with the requested number of replicas', () => {
    const objects = platformLayers(
      parse(both, `${agent}storage: { replicas: 1 }\nplatform: { profile: minimal }`),
    ).flatMap((layer) => layer.objects);
    expect(objects.find(({ metadata }) => metadata.name === 'replicated-bulk')).toMatchObject({
      parameters: { 'linstor.csi.linbit.com/storagePool': 'bulk', 'linstor.csi.linbit.com/autoPlace': '1' },
    });
  });

  it.each<[RegExp, ...Parameters<typeof parse>]>([
    [mentions('rack.yaml:21', 'storage[0].kind', 'lvm-thin, lvm, zfs'), `{ kind: btrfs, ${disks} }`],
    [mentions('storage[0].disks.modell'), '{ disks: { modell: X } }'],
    [mentions('storage[0].disks:'), '{ name: fast }'],
    [mentions('storage[0].serial'), '{ serial: [7] }'],
    [mentions('storage[1]:', 'data'), `{ serial: A }, { ${disks} }`],
    [mentions('machines[1]', 'lvm-thin', 'zfs'), `{ kind: zfs, ${disks} }`, '', { others: '{ serial: A }' }],
    [mentions('storage[0].mirror', 'lvm', 'lvm-thin'), `{ kind: lvm, mirror: true, ${disks} }`],
    [mentions('storage[0].mirror', 'nodeAgent'), both],
    [mentions('storage.replicas', 2), '{ serial: A }', 'storage: { replicas: 3 }'],
    [mentions('machines[0]', 'storage.network', '10.40.0.0/24'), '{ serial: A }', 'storage: { network: 10.40.0.0/24 }'],
    [mentions('storage.replicas', 'linstor'), both, `${agent}storage: { driver: local, replicas: 2 }`],
    [
      mentions('linstor', 'platform.without', 'local-lvm', 'local-zfs'),
      both,
      `${agent}storage: { driver: local }\nplatform: { profile: minimal }`,
    ],
    [
      mentions('platform.with', 'node-agent', 'nodeAgent'),
      '{ serial: A }',
      'platform: { profile: minimal, with: [node-agent] }',
    ],
    [mentions('platform:', 'data'), `{ name: fast, ${disks} }`, 'platform: { profile: minimal }'],
  ])('are rejected at their key (%#)', (words, ...file) => {
    expect(() => parse(...file)).toThrow(words);
  });
});
