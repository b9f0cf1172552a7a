import { stringify } from 'yaml';

/** A rack file with one machine that supports any platform. `keys` replace its top-level keys. */
export const rackText = (keys: object): string =>
  stringify({
    apiVersion: 'rackwright.dev/v1alpha1',
    kind: 'Rack',
    name: 'lab',
    talos: {
      version: 'v1.13.9',
      schematic: { customization: { systemExtensions: { officialExtensions: ['siderolabs/drbd'] } } },
    },
    kubernetes: { version: 'v1.34.1' },
    network: { interface: 'eth1', subnet: '10.0.0.0/24', vip: '10.0.0.10' },
    boot: { uki: { amd64: 'uki.efi' } },
    machines: [
      { name: 'cp-1', role: 'controlplane', mac: '52:54:00:00:00:01', address: '10.0.0.11', disk: { serial: 'S1' } },
    ],
    flux: { manifest: 'install.yaml', source: { kind: 'OCIRepository', url: 'oci://registry.lab/fleet', tag: 'main' } },
    platform: { profile: 'minimal' },
    ...keys,
  });
