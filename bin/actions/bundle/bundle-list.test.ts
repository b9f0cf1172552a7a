import { describe, expect, it } from 'vitest';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { nodeFiles } from '../../adapters/files/node-files.ts';
import { runCli } from '../../run-cli.ts';
import { operator } from './operator.fixture.ts';

const schematic = (name: string) => ({
  customization: { systemExtensions: { officialExtensions: [`siderolabs/${name}`] } },
});
const machine = (number: number, more: object) => ({
  name: `m-${number}`,
  mac: `52:54:00:00:00:0${number}`,
  address: `10.0.0.1${number}`,
  disk: { serial: 'S' },
  ...more,
});

describe('bundle list', () => {
  it('has the images of the exact Talos release, of Kubernetes and Flux, the boot files and Rackwright', async () => {
    const references = (await (await operator({ talos: { version: 'v1.12.8' } })).list()).map(
      ({ reference }) => reference,
    );
    expect(references).toEqual(
      expect.arrayContaining([
        'uki.efi',
        'install.yaml',
        'ghcr.io/siderolabs/installer:v1.12.8',
        'ghcr.io/siderolabs/kubelet:v1.34.1',
        'ghcr.io/siderolabs/flannel:v0.27.4',
        'registry.k8s.io/etcd:v3.6.11',
        'registry.k8s.io/coredns/coredns:v1.14.3',
        'registry.k8s.io/pause:3.10.1',
        'registry.k8s.io/kube-apiserver:v1.34.1',
        'registry.k8s.io/kube-proxy:v1.34.1',
        'rackwright.invalid/rackwright:registry-v1',
        expect.stringContaining('/source-controller:'),
      ]),
    );
  });

  it('has an installer per schematic and release, and what patches and airGap.images name', async () => {
    const patch = {
      cluster: {
        etcd: { image: 'lab.example/etcd:v3.6.1' },
        inlineManifests: [{ name: 'a', contents: 'spec:\n  containers:\n    - image: nginx:1\n' }],
      },
    };
    const { list } = await operator({
      talos: { version: 'v1.13.9', schematic: schematic('drbd') },
      machines: [
        machine(1, { role: 'controlplane', patches: [{ inline: patch }] }),
        machine(2, { role: 'worker', talos: { schematic: schematic('zfs') } }),
      ],
      airGap: { address: '10.0.0.2', images: ['lab.example/shop:1'] },
      nodeAgent: 'lab.example/node-agent:1',
    });
    const references = (await list('--talos', 'v1.12.7')).map(({ reference }) => reference);
    expect(references.filter((one) => one.startsWith('factory.talos.dev/metal-installer/'))).toHaveLength(4);
    expect(references).toEqual(
      expect.arrayContaining([
        'lab.example/etcd:v3.6.1',
        'nginx:1',
        'lab.example/shop:1',
        'lab.example/node-agent:1',
        'registry.k8s.io/etcd:v3.6.9',
      ]),
    );
  });

  it('has everything that platform images lists, at its upstream source also with airGap', async () => {
    const source = { kind: 'OCIRepository', url: 'oci://registry.lab/fleet', tag: 'main' };
    const full = {
      talos: { version: 'v1.13.9', schematic: schematic('drbd') },
      cluster: {},
      platform: { profile: 'full' },
      flux: { manifest: 'install.yaml', source },
    };
    const { list, setRack, at } = await operator(full);
    const world = Object.assign(new CliWorld(), { files: nodeFiles, workingDirectory: at(''), env: { HOME: at('') } });
    await runCli(['platform', 'images', '-o', 'name'], world);
    setRack({ airGap: { address: '10.0.0.2' } });
    const items = await list();
    expect(items.filter(({ kind }) => kind === 'chart').length).toBeGreaterThan(20);
    expect(items.map(({ reference }) => reference)).toEqual(expect.arrayContaining(world.said.out.trim().split('\n')));
  });

  it('refuses a release whose images are not known', async () => {
    const { run } = await operator({ talos: { version: 'v1.13.99' } });
    expect(await run('list')).toMatchObject({
      exitCode: 4,
      err: expect.stringContaining('installer/release-images-unknown') as string,
    });
  });
});
