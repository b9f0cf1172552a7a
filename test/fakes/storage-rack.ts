import type { StorageApplyOptions } from '../../agent/storage/pools/run-storage-apply.ts';
import { type KubeClient, type KubeObject, platformLayers } from '../../cluster/index.ts';
import type { Emit } from '../../core/event.ts';
import { faultFrom } from '../../core/fault.ts';
import { Journal } from '../../core/journal/journal.ts';
import { inMaintenance } from '../../core/machines/in-maintenance.fixture.ts';
import { runPlan } from '../../core/plan/run-plan.ts';
import type { Plan } from '../../core/plan/step.ts';
import { rackSpecSchema } from '../../core/rack-spec/check-rack-spec.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { seconds } from '../../core/values/millis.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import type { RackJob } from '../../rack/run/run-on-rack.ts';
import { SimDisk } from '../../simulator/disk/sim-disk.ts';
import { SimLinstor } from '../../simulator/linstor/sim-linstor.ts';
import { nodePrograms } from '../../simulator/node/node-programs.ts';
import { rackWith } from '../catalog/rack-with.ts';
import { MemoryFiles } from './memory-files.ts';
import { storageCluster } from './storage-cluster.ts';
import { VirtualClock } from './virtual-clock.ts';

/**
 * An empty 1 TB disk at `/dev/NAME`. Its serial is its name, and its model is the first letter of the name. `a1` and
 * `a1new` share the slot `bay-a1`.
 */
export const emptyDisk = (name: string, sizeBytes = 10n ** 12n): SimDisk =>
  new SimDisk({
    name,
    path: `/dev/${name}`,
    serial: name,
    model: name.charAt(0),
    sizeBytes,
    transport: 'nvme',
    rotational: false,
    signatures: [],
  });

interface StorageRackOptions {
  /** `pools` is the `storage` key of the only class, and `storage` is that of the rack. */
  readonly pools: readonly object[];
  readonly storage?: { readonly driver?: string; readonly network?: string; readonly replicas?: number };
  readonly nodes?: number;
  readonly disks?: readonly string[];
}

/** Installed in-process machines n1, n2 … with virtual time, for testing the jobs of `rackwright storage`. */
export class StorageRack {
  readonly linstor: SimLinstor;
  readonly client: KubeClient;
  readonly clock = new VirtualClock();
  readonly events: Parameters<Emit>[0][] = [];
  spec: RackSpec;
  readonly #machines: readonly { name: string; disks: SimDisk[] }[];
  readonly #files = new MemoryFiles();

  constructor(rackOptions: StorageRackOptions) {
    const { disks = ['a1', 'a2', 'b1', 'b2'] } = rackOptions;
    this.spec = specOf(rackOptions);
    this.#machines = this.spec.machines.map(({ name }) => ({ name, disks: disks.map((one) => emptyDisk(one)) }));
    const nodes = new Map(this.spec.machines.map((entry) => [entry.name, nodeOf(entry)]));
    this.linstor = new SimLinstor(this.#machines, {
      all: () => [...nodes.values()],
      find: (_v, _k, name) => nodes.get(name),
    });
    const drivers =
      rackOptions.storage?.driver === 'local'
        ? [running('DaemonSet', 'openebs/lvm-driver')]
        : ['Service', 'Deployment'].map((kind) => running(kind, 'linstor-controller'));
    const classes = platformLayers(this.spec)
      .flatMap(({ objects }) => objects)
      .filter(({ kind }) => kind === 'StorageClass');
    this.client = storageCluster([...nodes.values(), ...drivers, ...classes], this.linstor, (node) =>
      nodePrograms(this.disksOf(node)),
    );
  }

  disksOf(node: string): SimDisk[] {
    return this.#machines.find(({ name }) => name === node)?.disks ?? [];
  }

  /** Simulates an edit of the rack file. */
  rewrite(rackOptions: StorageRackOptions): void {
    this.spec = specOf(rackOptions);
  }

  /**
   * Runs a job with `--yes`. Returns `done`, `shown` if there was nothing to do, or the code and title of its fault.
   */
  async run(job: (options: StorageApplyOptions) => RackJob, ...confirm: string[]): Promise<string> {
    const { clock, spec } = this;
    const journal = await Journal.open('/journal', { files: this.#files, clock });
    const signals = { pause: new AbortController().signal, stop: new AbortController().signal };
    const emit: Emit = (event) => void this.events.push(event);
    const seen = new Map(
      spec.machines.map((entry) => [entry.name, { macs: [entry.mac], talos: this.#observe(entry) }]),
    );
    const inspect = async (address: string) =>
      spec.machines.filter((one) => one.address === address).map((one) => this.#observe(one))[0];
    const rack = {
      ...{ journal, ports: { clock }, options: { rackFile: { spec }, emit, ...signals } },
      memory: { installOf: () => ({ wasStarted: true }) },
      cluster: { kube: (use: (kube: KubeClient) => unknown) => use(this.client) },
      watch: { rack: () => ({ machines: seen }), inspect },
      orders: { standing: () => ({ locked: new Map() }), now: async () => ({ locked: new Map() }) },
      execute: (plan: Plan) => runPlan({ ...{ plan, journal, clock, emit, pollEvery: seconds(2) }, ...signals }),
    } as unknown as OpenRack;
    const options = {
      only: [],
      approval: { yes: true, confirm, prompt: async () => 'no' },
      answerTimeout: seconds(300),
    };
    const outcome = await job(options as unknown as StorageApplyOptions)
      .work(rack)
      .catch((thrown: unknown) => ({ kind: 'failed' as const, faults: [faultFrom(thrown)] }));
    return outcome.kind === 'failed'
      ? outcome.faults.map(({ code, message }) => `${code}: ${message}`).join('\n')
      : outcome.kind;
  }

  #observe({ name, address, mac }: MachineSpec) {
    return {
      ...{ ...inMaintenance, mode: 'configured', address, systemDisk: 'system' },
      links: [{ name: 'eth0', mac, isUp: true, isPhysical: true }],
      addresses: [address, address.replace('10.0.', '10.40.')].map((one) => ({ link: 'eth0', cidr: `${one}/24` })),
      disks: this.disksOf(name).map(({ hardware, signatures }) => ({
        ...hardware,
        wwid: `${name}.${hardware.name}`,
        slot: `bay-${hardware.name.slice(0, 2)}`,
        readOnly: false,
        signatures: signatures.map((one) => one.name),
      })),
    };
  }
}

const specOf = ({ pools, storage, nodes = 3 }: StorageRackOptions): RackSpec =>
  rackSpecSchema.parse({
    ...rackWith(storage?.driver === 'local' ? { without: ['linstor'], with: ['local-lvm', 'local-zfs'] } : {}),
    storage,
    nodeAgent: 'registry.lab/node-agent:1',
    classes: { store: { disk: { serial: 'system' }, storage: pools, network: { vlans: [{ id: 40, dhcp: true }] } } },
    machines: Array.from({ length: nodes }, (_, at) => ({
      ...{ name: `n${at + 1}`, class: 'store', role: at === 0 ? 'controlplane' : 'worker' },
      ...{ mac: `52:54:00:00:00:${(at + 16).toString(16)}`, address: `10.0.0.${at + 11}` },
    })),
  });

const nodeOf = ({ name, address }: MachineSpec): KubeObject => ({
  ...{ apiVersion: 'v1', kind: 'Node', metadata: { name } },
  status: { addresses: [{ type: 'InternalIP', address }], conditions: [{ type: 'Ready', status: 'True' }] },
});

const running = (kind: string, name: string): KubeObject => ({
  ...{ apiVersion: 'v1', kind, metadata: { name } },
  spec: { template: { spec: { containers: [{ image: name }] } } },
});
