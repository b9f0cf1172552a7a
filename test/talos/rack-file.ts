import { stringify } from 'yaml';
import type { Settings } from './settings.ts';
import { bridge, controlPlane, gateway, type Machine, rackName, registryPort, subnet, vip } from './topology.ts';

/** What the stages vary in the rack file. */
export interface RackChanges {
  readonly talosVersion?: string;
  readonly machines?: readonly Machine[];
  /** The site has no registry, DNS or time server. */
  readonly isAirGapped?: true;
  readonly sysctls?: Readonly<Record<string, string>>;
}

export function renderRackFile(settings: Settings, changes: RackChanges): string {
  const { talosVersion = settings.fromVersion, machines = [controlPlane], sysctls, isAirGapped } = changes;
  const registry = `${gateway}:${registryPort}`;
  return stringify({
    apiVersion: 'rackwright.dev/v1alpha1',
    kind: 'Rack',
    name: rackName,
    talos: { version: talosVersion },
    kubernetes: { version: settings.kubernetesVersion },
    network: {
      interface: bridge,
      subnet,
      gateway,
      ...(!isAirGapped && { nameservers: [gateway], timeServers: [gateway] }),
      vip,
      trustedBecause: 'only the virtual machines of this test are on the bridge',
    },
    boot: { uki: { amd64: settings.uki }, dhcp: 'full', pool: '10.99.0.100-10.99.0.110' },
    cluster: { cni: 'flannel' },
    ...(isAirGapped
      ? { airGap: { address: gateway } }
      : { registries: { mirrors: { '*': { endpoints: [`http://${registry}`], fallback: false } } } }),
    machines: machines.map(({ name, role, mac, address, diskSerial }) => ({
      name,
      role,
      mac,
      address,
      disk: { serial: diskSerial },
    })),
    ...(sysctls && { patches: { all: [{ inline: { machine: { sysctls } } }] } }),
    flux: {
      manifest: settings.fluxManifest,
      source: { kind: 'OCIRepository', url: `oci://${registry}/acceptance/cluster`, tag: 'latest', insecure: true },
    },
  });
}
