import { describe, expect, it } from 'vitest';
import { checkPatches, installerExtensions, kernelModules } from '../../../talos/index.ts';
import { rackText } from '../../../test/catalog/rack-text.ts';
import { loadRackFile } from '../load-rack-file.ts';

const load = (keys: object) =>
  loadRackFile({ file: 'rack.yaml', text: rackText(keys), directory: '/rack' }, { readText: async () => undefined });
const full = { platform: { profile: 'full' } };
const cozy = { platform: { profile: 'cozystack' }, cluster: { dnsDomain: 'cozy.local' }, flux: { manifest: 'a.yaml' } };
const served = (url: string) => ({
  flux: { manifest: 'a.yaml', source: { kind: 'OCIRepository', url, tag: 'a', served: true } },
});
const here = served('oci://10.0.0.1:5000/platform');

describe('the platform of a rack file', () => {
  it.each([
    ['too few addresses for pods', { ...full, cluster: { podSubnet: '10.244.0.0/21' } }, /\/20 or wider/],
    ['addresses that Kube-OVN takes', { ...full, cluster: { serviceSubnet: '100.64.0.0/20' } }, /overlaps 100\.64/],
    ['no machine for its pods', { cluster: { scheduleOnControlPlanes: false } }, /no machine for cert-manager/],
    ['half a mirror', { platform: { profile: 'distro', source: { charts: 'oci://a.lab/b' } } }, /from the internet/],
    ['a name to serve at', served('oci://laptop/platform'), /cannot be served/],
    ['nothing to serve', { ...here, platform: { profile: 'none' } }, /nothing to serve/],
    ['Cozystack in another domain', { ...cozy, cluster: {} }, /allowed: cozy\.local/],
    ['Cozystack on flannel', { ...cozy, cluster: { ...cozy.cluster, cni: 'flannel' } }, /brings a pod network/],
    ['Cozystack and a source', { ...cozy, ...here }, /allowed: no source/],
    [
      'values that Cozystack would not get',
      { ...cozy, platform: { ...cozy.platform, values: { cilium: {} } } },
      /one set of values/,
    ],
  ])('is refused with %s', async (_, keys, says) => {
    await expect(load(keys)).rejects.toThrow(says);
  });

  it.each([
    [{}, expect.arrayContaining(['drbd'])],
    [{ installer: 'registry.lab/talos' }, undefined],
    [{ schematic: 'a'.repeat(64) }, undefined],
  ])('brings its extensions, but not into an image that is named: %j', async (talos, extensions) => {
    const { spec } = await load({ ...cozy, talos: { version: 'v1.13.9', ...talos } });
    expect(installerExtensions(spec)).toEqual(extensions);
  });

  it.each([
    ['cozystack', cozy],
    ['full', { ...full, ...here, cluster: { podSubnet: '10.244.0.0/20' } }],
  ])('gives machines the modules, sysctls and files that %s needs', async (_, keys) => {
    const { spec } = await load(keys);
    expect(checkPatches(spec, spec.machines[0]!)).toEqual([]);
    expect(kernelModules(spec, spec.machines[0]!)).toContain('drbd');
    for (const word of ['gc_thresh3', 'netdev_max_backlog', 'device_ownership'])
      expect(JSON.stringify(spec.patches)).toContain(word);
  });
});
