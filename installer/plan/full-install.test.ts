import { expect, it } from 'vitest';
import { parseRackFile } from '../../rack/file/parse-rack-file.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { handOffOutcome } from './full-install.ts';

const ending = (machine: string, platform = '', hasVolumes = false) => {
  const text = `
apiVersion: rackwright.dev/v1alpha1
kind: Rack
name: rack-7
talos: { version: v1.13.9, schematic: { customization: { systemExtensions: { officialExtensions: [siderolabs/drbd] } } } }
kubernetes: { version: v1.34.1 }
network: { interface: eth1, subnet: 10.0.0.0/24, vip: 10.0.0.10 }
boot: { uki: { amd64: a.efi } }
cluster: { cni: none }
machines:
  - { name: n1, role: controlplane, mac: '52:54:00:00:00:01', address: 10.0.0.1, disk: { serial: S1 }${machine} }
flux: { manifest: install.yaml, source: { kind: OCIRepository, url: 'oci://r/x', tag: latest } }
${platform}`;
  const rackFile = parseRackFile('lab.yaml', text);
  return handOffOutcome({
    accessFiles: { kubeconfig: 'k', talosconfig: 't' },
    memory: { hasVolumes: () => hasVolumes },
    options: { rackFile },
  } as never);
};
const next = (machine: string, platform?: string) => ending(machine, platform).next;
const plainEnding = () => ending('').done;

it('reports that a platform with storage has no data disks', () => {
  const platform = 'platform: { profile: minimal }';
  expect(ending('', platform).done).not.toBe(plainEnding());
  expect(ending(', storage: [{ serial: S2 }]', platform).done).toBe(plainEnding());
});

it('suggests storage apply when the platform needs volumes and the rack file has data disks', () => {
  const platform = 'platform: { profile: minimal, serviceAddresses: [10.0.0.200-10.0.0.210] }';
  expect(next(', storage: [{ serial: S2 }]', platform)).toBe('rackwright storage apply lab.yaml');
  expect(next('', platform)).toBe('kubectl --kubeconfig k get nodes');
  expect(next(', storage: [{ serial: S2 }]')).toBe('kubectl --kubeconfig k get nodes');
});

it('reports how many layers are waiting for volumes until a test volume has worked', () => {
  const wished = [', storage: [{ serial: S2 }]', 'platform: { profile: minimal, with: [loki] }'] as const;
  expect(ending(...wished).done).toMatch(mentions(2));
  expect(ending(...wished, true)).toEqual({ done: plainEnding(), next: 'kubectl --kubeconfig k get nodes' });
});
