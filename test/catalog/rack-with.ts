import { platformSettings } from '../../core/rack-spec/keys/platform.ts';
import { type RackSpec, rackShape } from '../../core/rack-spec/rack-spec.ts';

/**
 * A rack spec with this platform and number of nodes. It has three control planes, or one if there are fewer than three
 * nodes.
 */
export function rackWith(platform: object, nodes = 3): RackSpec {
  const machines = Array.from({ length: nodes }, (_, index) => ({
    name: `n-${index + 1}`,
    role: index < (nodes < 3 ? 1 : 3) ? 'controlplane' : 'worker',
    uuid: `00000000-0000-0000-0000-${String(index + 1).padStart(12, '0')}`,
    address: `10.0.0.${index + 11}`,
    disk: { transport: 'nvme' },
  }));
  return rackShape.parse({
    apiVersion: 'rackwright.dev/v1alpha1',
    kind: 'Rack',
    name: 'lab',
    talos: { version: 'v1.13.9' },
    kubernetes: { version: 'v1.34.1' },
    network: { interface: 'eth1', subnet: '10.0.0.0/24', vip: '10.0.0.10' },
    boot: { uki: { amd64: 'uki.efi' } },
    machines,
    flux: {
      manifest: 'install.yaml',
      source: { kind: 'GitRepository', url: 'https://git.example/fleet', branch: 'main' },
    },
    platform: platformSettings.parse({ profile: 'minimal', ...platform }),
  }) as RackSpec;
}
