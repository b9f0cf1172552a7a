import { stringify } from 'yaml';
import { demoMachines, demoSubnet, demoVip } from './demo-rack.ts';
import { bmcAddressOf } from './scenario.ts';

export interface DemoRackFile {
  /** Paths as written into the rack file: absolute, or relative to it. */
  readonly ukiPath: string;
  readonly fluxManifestPath: string;
  /** Unprivileged ports that match the scenario's `bootServer`. */
  readonly ports: { readonly dhcp: number; readonly proxyDhcp: number; readonly tftp: number; readonly http: number };
  readonly talosVersion?: string;
  readonly kubernetesVersion?: string;
  /** Default: `none`, so that Flux installs the CNI. */
  readonly cni?: 'none' | 'flannel';
  /** Names of the machines whose large disk becomes a storage pool. */
  readonly pooled?: readonly string[];
  readonly fluxUrl?: string;
  /** Gives every machine a BMC. */
  readonly bmc?: { readonly port: number; readonly certificate: string };
}

/**
 * Renders the rack file for the machines of `demoScenario`, except the unknown one. It is ordinary input for the real
 * command.
 */
export function renderDemoRackFile(options: DemoRackFile): string {
  const file = {
    apiVersion: 'rackwright.dev/v1alpha1',
    kind: 'Rack',
    name: 'demo',
    talos: { version: options.talosVersion ?? 'v1.13.9' },
    kubernetes: { version: options.kubernetesVersion ?? 'v1.34.1' },
    network: {
      interface: 'lo',
      subnet: demoSubnet,
      vip: demoVip,
      // Without this, --yes sends no keys to a machine whose certificate was not verified against its console.
      trustedBecause: 'loopback traffic never leaves this computer',
    },
    boot: { uki: { amd64: options.ukiPath }, ports: options.ports },
    cluster: { cni: options.cni ?? 'none' },
    // An unreachable loopback mirror, so that no image is requested from outside this computer.
    registries: { mirrors: { 'ghcr.io': { endpoints: ['http://127.77.0.5:5000'], fallback: false } } },
    machines: demoMachines.map(({ name, role, mac, uuid, address, leasedAddress, selector }, index) => ({
      name,
      role,
      // Either identifies a machine; the demo shows both.
      ...(index % 2 === 0 ? { uuid } : { mac }),
      address,
      disk: selector,
      ...(options.pooled?.includes(name) && { storage: [{ transport: 'nvme', minSizeGB: 3000 }] }),
      ...(options.bmc === undefined ? {} : { bmc: { address: bmcAddressOf({ leasedAddress }), ...options.bmc } }),
    })),
    flux: {
      manifest: options.fluxManifestPath,
      source: {
        kind: 'OCIRepository',
        url: options.fluxUrl ?? 'oci://registry.example/platform/demo',
        tag: 'latest',
        path: './clusters/demo',
      },
    },
  };
  return `# The rack of \`rackwright demo\`: six simulated machines on the loopback interface.\n${stringify(file)}`;
}
