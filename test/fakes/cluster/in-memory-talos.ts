import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { Clock } from '../../../core/ports.ts';
import { minutes } from '../../../core/values/millis.ts';
import { schematicOf, versionOf } from '../../../simulator/api/image-store.ts';
import { BootEntries } from '../../../simulator/disk/boot-entries.ts';
import { NodeImages } from '../../../simulator/node/node-images.ts';
import { ContainerdNamespace } from '../../../talos/gen/common/common_pb.ts';
import { resourceKinds as kinds, type TalosClient } from '../../../talos/index.ts';
import { talosNotFound, talosRefused } from '../../../talos/wire/talos-faults.ts';
import type { InMemoryMachine, InMemoryMachines } from './in-memory-machines.ts';

const store = `cri/${ContainerdNamespace.NS_SYSTEM} `;
const failure = (call: string, reason: string) => ({ at: 'a machine', call, reason });

/** The Talos on an in-memory machine, with the simulator's boot slots and image collection. A reboot takes 5 minutes. */
export class InMemoryTalos {
  readonly boot: BootEntries;
  isGrub = false;
  /** The next boot of a new image fails, and Talos falls back. */
  fallsBack = false;
  config = 'version: v1alpha1\nmachine:\n  type: worker\n';
  diagnostics: readonly string[] = [];
  /** The fallback entry in META. A machine that is ready drops it. */
  fallback: string | undefined;
  /** Whether Talos ever reports connectivity without a probe. */
  hasGateway = true;
  /** Runs when the machine goes down. */
  onShutdown: () => void = () => undefined;
  #persisted: string | undefined;
  #images: NodeImages;
  #version: string;
  readonly #machine: InMemoryMachine;
  readonly #machines: InMemoryMachines;
  readonly #clock: Clock;

  constructor(machine: InMemoryMachine, machines: InMemoryMachines, clock: Clock, version: string) {
    this.#machine = machine;
    this.#machines = machines;
    this.#clock = clock;
    this.#version = version;
    this.#images = new NodeImages(clock);
    this.boot = new BootEntries(version);
    if (machine.member !== undefined) machines.etcd.start(machine.member, version);
  }

  get version(): string {
    return this.#version;
  }

  observe(): Partial<TalosObservation> {
    const { schematic } = this.boot;
    const isConnected = this.hasGateway || this.config.includes('TCPProbeConfig');
    if (isConnected && this.fallback !== undefined && this.boot.running === this.boot.next) this.fallback = undefined;
    return {
      version: this.#version,
      unmetConditions: isConnected ? [] : ['network: waiting on: connectivity'],
      image: { extensions: [], ...(schematic === undefined ? {} : { schematic }) },
    };
  }

  /** Adds the calls of an upgrade to the machine's client. */
  client(base: TalosClient): TalosClient {
    const names = () => [...this.#images].map(([key]) => ({ name: key.slice(store.length) }));
    const pull = async ({ image }: { image: string }) => this.#images.set(store + image, image);
    const write = (image: string) => {
      this.fallback = this.boot.upgrade(versionOf(image) ?? '', schematicOf(image)).fallback;
    };
    const readFile = () => {
      if (this.isGrub) throw talosNotFound(failure('Read', 'no such file'));
      return [Buffer.from(`\x07\0${this.boot.next}\0`, 'utf16le')];
    };
    const running = (id: string) => ({ id, state: 'Running', isHealthy: true, lastMessage: '' });
    return {
      ...base,
      readFile,
      version: async () => ({ tag: this.#version, platform: 'metal' }),
      images: async () => names(),
      legacyImages: async () => names(),
      pullImage: pull,
      legacyPullImage: pull,
      services: async () => ['machined', 'apid', 'trustd', 'etcd', 'kubelet'].map(running),
      cosiList: async (kind: Parameters<TalosClient['cosiList']>[0]) =>
        this.#resources(kind.type) ?? base.cosiList(kind),
      cosiGet: async ({ id }: { id: string }) => {
        const spec = id === 'v1alpha1' ? this.config : this.#persisted;
        return spec === undefined ? undefined : { spec };
      },
      applyConfiguration: async ({ config, mode, dryRun }: Parameters<TalosClient['applyConfiguration']>[0]) => {
        if (dryRun === true) return;
        this.config = config;
        if (mode !== 'TRY') this.#persisted = config;
      },
      metaDelete: async () => {
        this.fallback = undefined;
      },
      etcdStatus: async () => ({ ...(await base.etcdStatus()), storageVersion: this.#machines.etcd.storageVersion }),
      lifecycleUpgrade: async ({ image }: { image: string }) => {
        if (!names().some(({ name }) => name === image))
          throw talosNotFound(failure('Upgrade', 'installer image not found in containerd store'));
        write(image);
      },
      upgrade: async ({ image }: { image: string }) => {
        write(image);
        this.#reboot();
      },
      close: () => undefined,
      reboot: async () => this.#reboot(),
      rollback: async () => {
        if (!this.boot.rollBack()) throw talosRefused(failure('Rollback', 'previous UKI not found'));
        this.#reboot();
      },
    } as unknown as TalosClient;
  }

  #resources(type: string): readonly object[] | undefined {
    const apiServer = { namespace: 'kube-system', name: 'kube-apiserver' };
    const ready = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
    const byType: Record<string, readonly object[]> = {
      [kinds.bootedEntries.type]: this.isGrub ? [] : [{ id: '', spec: { bootedEntry: this.boot.running } }],
      [kinds.metaKeys.type]: this.fallback === undefined ? [] : [{ id: '0x06', spec: { value: this.fallback } }],
      [kinds.manifests.type]: [],
      [kinds.machineStatuses.type]: [],
      [kinds.versions.type]: [],
      [kinds.staticPods.type]: [{ id: 'kube-apiserver', spec: { metadata: apiServer } }],
      [kinds.staticPodStatuses.type]: [{ id: 'kube-system/kube-apiserver-node', spec: ready }],
      [kinds.diagnostics.type]: this.diagnostics.map((id) => ({ id, spec: { message: id, details: [] } })),
    };
    return byType[type];
  }

  #reboot(): void {
    this.onShutdown();
    this.#machines.off(this.#machine);
    void this.#clock.sleep(minutes(5)).then(() => {
      if (this.fallsBack) this.boot.rollBack();
      this.fallsBack = false;
      this.boot.running = this.boot.next;
      this.#version = this.boot.files.get(this.boot.next) ?? '';
      this.#images = new NodeImages(this.#clock);
      this.#machines.boot(this.#machine);
      const { member } = this.#machine;
      if (member !== undefined) member.isUp = this.#machines.etcd.start(member, this.#version);
    });
  }
}
