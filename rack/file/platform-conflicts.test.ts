import { describe, expect, it } from 'vitest';
import { checkPatches } from '../../talos/index.ts';
import { rackText } from '../../test/catalog/rack-text.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { loadRackFile } from './load-rack-file.ts';

const load = async (keys: object) => {
  const source = { file: 'rack.yaml', text: rackText(keys), directory: '/rack' };
  return (await loadRackFile(source, { readText: async () => undefined })).spec;
};
const patched = (version: string, inline: object, layer = 'controlplane') => ({
  talos: { version },
  patches: { [layer]: [{ inline }] },
});
const proxy = { cluster: { proxy: { disabled: false } } };

describe('components that the platform installs instead of Talos', () => {
  it.each(['v1.11.6', 'v1.13.9', 'v1.14.5', 'v1.15.0'])(
    'are disabled in the initial config of Talos %s',
    async (version) => {
      const partsOf = async (keys: object) => {
        const spec = await load({ talos: { version }, ...keys });
        return checkPatches(spec, spec.machines[0]!).components;
      };
      expect(await partsOf({})).toMatchObject({ hasPodNetwork: false, hasProxy: false });
      const byTalos = { cluster: { cni: 'flannel' }, platform: { profile: 'minimal', without: ['cilium'] } };
      expect(await partsOf(byTalos)).toMatchObject({ hasPodNetwork: true, hasProxy: true });
    },
  );

  it.each([
    ['v1.13.9', { cluster: { network: { cni: { name: 'flannel' } } } }, mentions('platform', 'CNI')],
    ['v1.13.9', proxy, mentions('platform', 'kube-proxy')],
    [
      'v1.14.5',
      { apiVersion: 'v1alpha1', kind: 'KubeFlannelCNIConfig', backendType: 'vxlan', backendPort: 4789 },
      mentions('platform', 'CNI'),
    ],
    ['v1.14.5', { apiVersion: 'v1alpha1', kind: 'KubeProxyConfig', enabled: true }, mentions('platform', 'kube-proxy')],
  ])('cannot be re-enabled by a patch on Talos %s: %j', async (version, patch, message) => {
    await expect(load(patched(version, patch))).rejects.toThrow(message);
  });

  it.each([{ values: { cilium: { kubeProxyReplacement: false } } }, { without: ['cilium'] }])(
    'do not include kube-proxy with %j',
    async (more) => {
      const spec = await load({ ...patched('v1.13.9', proxy), platform: { profile: 'minimal', ...more } });
      expect(checkPatches(spec, spec.machines[0]!).components.hasProxy).toBe(true);
    },
  );
});

describe('custom containerd settings together with KubeVirt', () => {
  const path = '/etc/cri/conf.d/20-customization.part';
  const needed = 'device_ownership_from_security_context = true';
  const own = (content: string, layer: string) => ({
    ...patched('v1.13.9', { machine: { files: [{ path, op: 'create', content }] } }, layer),
    platform: { profile: 'full' },
  });

  it('replace the generated ones', async () => {
    const spec = await load(own(`a = 1\n${needed}`, 'all'));
    const files = checkPatches(spec, spec.machines[0]!).components.files.filter((one) => one.path === path);
    expect(files).toEqual([{ path, content: `a = 1\n${needed}` }]);
  });

  it.each([
    ['without the settings that KubeVirt needs', 'a = 1', 'all'],
    ['as a second file, which would stop Talos from booting', needed, 'controlplane'],
  ])('are rejected %s', async (_, content, layer) => {
    await expect(load(own(content, layer))).rejects.toThrow(mentions('patches.all', needed));
  });
});
