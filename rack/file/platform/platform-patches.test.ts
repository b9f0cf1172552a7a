import { describe, expect, it } from 'vitest';
import { checkPatches, kernelModules } from '../../../talos/index.ts';
import { loadRackFile } from '../load-rack-file.ts';

const load = async (talos: string, more = '', platform = '{ profile: full }') => {
  const text = `apiVersion: rackwright.dev/v1alpha1
kind: Rack
name: lab
talos:
  version: ${talos}
  schematic: { customization: { systemExtensions: { officialExtensions: [siderolabs/drbd] } } }
kubernetes: { version: v1.34.1 }
network: { interface: eno1, subnet: 10.0.0.0/24, vip: 10.0.0.10 }
boot: { uki: { amd64: uki.efi } }
flux: { manifest: install.yaml, source: { kind: OCIRepository, url: 'oci://registry.lab/fleet', tag: latest } }
machines:
  - { name: cp-1, role: controlplane, mac: '52:54:00:00:00:01', address: 10.0.0.11, disk: { serial: S1 } }
platform: ${platform}
${more}`;
  const files = { readText: () => Promise.resolve(undefined) };
  return (await loadRackFile({ file: 'rack.yaml', text, directory: '/rack' }, files)).spec;
};

describe('withPlatformPatches', () => {
  it.each(['v1.11.6', 'v1.12.7', 'v1.13.9', 'v1.14.5', 'v1.15.0'])(
    'renders a valid Talos %s config with what storage and virtual machines need',
    async (version) => {
      const spec = await load(version);
      const machine = spec.machines[0]!;
      expect(checkPatches(spec, machine).refused).toEqual([]);
      expect(kernelModules(spec, machine)).toEqual(['drbd', 'drbd_transport_tcp', 'dm-thin-pool']);
    },
  );

  it.each(['v1.11.6', 'v1.13.9', 'v1.15.0'])('exposes etcd metrics on Talos %s only on request', async (version) => {
    expect((await load(version)).patches?.controlplane).toBeUndefined();
    const spec = await load(version, '', '{ profile: full, monitoring: { etcd: true } }');
    expect(JSON.stringify(spec.patches?.controlplane)).toContain('http://127.0.0.1:2381');
    expect(checkPatches(spec, spec.machines[0]!).refused).toEqual([]);
  });

  it("is applied before the operator's patches", async () => {
    const own = 'patches: { all: [{ inline: { machine: { sysctls: { a: "1" } } } }] }\n';
    const { patches } = await load('v1.13.9', own);
    expect(patches?.all?.at(0)?.inline).toHaveProperty('machine');
    expect(patches?.all?.at(-1)?.inline).toContain('sysctls');
  });
});
