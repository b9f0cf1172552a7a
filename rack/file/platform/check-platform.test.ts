import { describe, expect, it } from 'vitest';
import { checkPatches, installerExtensions, kernelModules } from '../../../talos/index.ts';
import { rackText } from '../../../test/catalog/rack-text.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { loadRackFile } from '../load-rack-file.ts';

const load = (keys: object) =>
  loadRackFile({ file: 'rack.yaml', text: rackText(keys), directory: '/rack' }, { readText: async () => undefined });
const full = { platform: { profile: 'full' } };
const cozy = { platform: { profile: 'cozystack' }, cluster: { dnsDomain: 'cozy.local' }, flux: { manifest: 'a.yaml' } };
const served = (url: string) => ({
  flux: { manifest: 'a.yaml', source: { kind: 'OCIRepository', url, tag: 'a', served: true } },
});
const here = served('oci://10.0.0.1:5000/platform');

describe('platform section of a rack file', () => {
  it.each([
    [
      'a pod subnet that is too small',
      { ...full, cluster: { podSubnet: '10.244.0.0/21' } },
      mentions('cluster.podSubnet', '/20'),
    ],
    [
      'a subnet that Kube-OVN reserves',
      { ...full, cluster: { serviceSubnet: '100.64.0.0/20' } },
      mentions('cluster.serviceSubnet', '100.64.0.0/16'),
    ],
    [
      'no schedulable node',
      { cluster: { scheduleOnControlPlanes: false } },
      mentions('cluster.scheduleOnControlPlanes', 'cert-manager'),
    ],
    [
      'a mirror for charts but not for manifests',
      { platform: { profile: 'distro', source: { charts: 'oci://a.lab/b' } } },
      mentions('platform.source', 'gateway-api'),
    ],
    [
      'a served source with a hostname instead of an IP address',
      served('oci://laptop/platform'),
      mentions('flux.source.url'),
    ],
    ['a served source without components', { ...here, platform: { profile: 'none' } }, mentions('flux.source.served')],
    ['Cozystack and a different DNS domain', { ...cozy, cluster: {} }, mentions('cluster.dnsDomain', 'cozy.local')],
    ['Cozystack and flannel', { ...cozy, cluster: { ...cozy.cluster, cni: 'flannel' } }, mentions('cluster.cni')],
    ['Cozystack and a Flux source', { ...cozy, ...here }, mentions('flux.source:')],
    [
      'values that Cozystack would ignore',
      { ...cozy, platform: { ...cozy.platform, values: { cilium: {} } } },
      mentions('platform.values'),
    ],
  ])('is rejected with %s', async (_, keys, message) => {
    await expect(load(keys)).rejects.toThrow(message);
  });

  it.each([
    [{}, expect.arrayContaining(['drbd'])],
    [{ installer: 'registry.lab/talos' }, undefined],
    [{ schematic: 'a'.repeat(64) }, undefined],
  ])('adds its extensions, unless the image is given explicitly: %j', async (talos, extensions) => {
    const { spec } = await load({ ...cozy, talos: { version: 'v1.13.9', ...talos } });
    expect(installerExtensions(spec)).toEqual(extensions);
  });

  it.each([
    ['cozystack', cozy],
    ['full', { ...full, ...here, cluster: { podSubnet: '10.244.0.0/20' } }],
  ])('adds the kernel modules, sysctls and files that %s needs', async (_, keys) => {
    const { spec } = await load(keys);
    expect(checkPatches(spec, spec.machines[0]!).refused).toEqual([]);
    expect(kernelModules(spec, spec.machines[0]!)).toContain('drbd');
    for (const word of ['gc_thresh3', 'netdev_max_backlog', 'device_ownership'])
      expect(JSON.stringify(spec.patches)).toContain(word);
  });
});
