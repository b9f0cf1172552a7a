import { nodeClock } from '../bin/adapters/host/node-clock.ts';
import { nodeRandom } from '../bin/adapters/host/node-random.ts';
import { rackSpecSchema } from '../core/rack-spec/check-rack-spec.ts';
import type { RackSpec } from '../core/rack-spec/rack-spec.ts';
import { parseMac } from '../core/values/mac-address.ts';
import { createCa, type TalosSecrets } from '../talos/index.ts';
import type { MachineFault, MachineScenario } from './scenario.ts';

const ports = { clock: nodeClock, random: nodeRandom };

export interface LabOptions {
  /** Second octet of the lab's loopback addresses. Test files that run concurrently need different values. */
  readonly net: number;
  readonly controlPlanes?: number;
  readonly workers?: number;
  readonly talosVersion?: string;
  readonly transport?: 'http' | 'tftp';
  readonly faults?: Readonly<Record<string, readonly MachineFault[]>>;
  readonly cni?: 'none' | 'flannel';
}

export function labMachines(options: LabOptions): MachineScenario[] {
  return [
    ...Array.from({ length: options.controlPlanes ?? 1 }, (_, at) => machine(options, `cp-${at + 1}`, 10 + at)),
    ...Array.from({ length: options.workers ?? 0 }, (_, at) => machine(options, `node-${at + 1}`, 20 + at)),
  ];
}

function machine(options: LabOptions, name: string, number: number): MachineScenario {
  const transport = options.transport ?? 'http';
  const disk = (at: number) => ({
    name: `nvme${at}n1`,
    path: `/dev/nvme${at}n1`,
    serial: `${name}-disk-${at}`,
    model: 'TEST',
    sizeBytes: 480_000_000_000n,
    transport: 'nvme',
    rotational: false,
    signatures: at === 1 ? [{ partition: 0, name: 'lvm2-pv' }] : [],
  });
  return {
    name,
    mac: parseMac(`52:54:00:${options.net.toString(16)}:00:${number}`)!,
    uuid: `00000000-0000-4000-8000-0000000000${number}`,
    leasedAddress: `127.${options.net}.1.${number}`,
    link: 'eth0',
    disks: [disk(0), disk(1)],
    firmware: { transport, architecture: transport === 'http' ? 16 : 7 },
    talosVersion: options.talosVersion ?? 'v1.13.9',
    faults: options.faults?.[name] ?? [],
  };
}

/** The rack spec for these machines. Talos is installed on the first disk of each. */
export function labSpec(options: LabOptions, machines: readonly MachineScenario[]): RackSpec {
  return rackSpecSchema.parse({
    apiVersion: 'rackwright.dev/v1alpha1',
    kind: 'Rack',
    name: 'lab',
    talos: { version: options.talosVersion ?? 'v1.13.9' },
    kubernetes: { version: 'v1.34.1' },
    network: { interface: 'lo', subnet: `127.${options.net}.0.0/16`, vip: `127.${options.net}.2.1` },
    boot: { uki: { amd64: 'uki.efi' } },
    cluster: { cni: options.cni ?? 'flannel' },
    machines: machines.map(({ name, mac, leasedAddress }) => ({
      name,
      role: name.startsWith('cp-') ? 'controlplane' : 'worker',
      mac,
      address: leasedAddress.replace('.1.', '.2.'),
      disk: { serial: `${name}-disk-0` },
    })),
    flux: { manifest: 'install.yaml', source: { kind: 'OCIRepository', url: 'oci://registry.example/lab', tag: 'v1' } },
  });
}

/**
 * Cluster secrets for the lab. The service account key is a placeholder, because generating an RSA key takes a second.
 */
export async function labSecrets(): Promise<TalosSecrets> {
  const [osCa, etcdCa, kubernetesCa, aggregatorCa] = await Promise.all([
    createCa({ kind: 'ed25519', organization: 'talos' }, ports),
    createCa({ kind: 'ecdsa-p256', organization: 'etcd' }, ports),
    createCa({ kind: 'ecdsa-p256', organization: 'kubernetes' }, ports),
    createCa({ kind: 'ecdsa-p256' }, ports),
  ]);
  return {
    ...{ osCa, etcdCa, kubernetesCa, aggregatorCa },
    clusterId: 'lab',
    clusterSecret: 'lab',
    bootstrapToken: 'aaaaaa.bbbbbbbbbbbbbbbb',
    trustdToken: 'cccccc.dddddddddddddddd',
    secretboxEncryptionSecret: 'lab',
    serviceAccountKey: 'lab',
  };
}
