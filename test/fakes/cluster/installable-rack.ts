import { readFileSync } from 'node:fs';
import type { KubeObject } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import { Journal } from '../../../core/journal/journal.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import { pass } from '../../../core/plan/gate.ts';
import { type PlanResult, runPlan } from '../../../core/plan/run-plan.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import { type InstallDeps, installPlan } from '../../../installer/plan/install-plan.ts';
import { readFluxManifest } from '../../../installer/plan/read-flux-manifest.ts';
import { healthySpec } from '../../../installer/preflight/testing/healthy-rack.ts';
import { installProgress } from '../../../installer/steps/install-progress.ts';
import type { EtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import type { EtcdView } from '../../../rack/access/etcd-state.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import type { DiskId } from '../../../rack/machines/matching/resolve-disk.ts';
import type { TalosClient, TalosNodeHealth } from '../../../talos/index.ts';
import { talosUnreachable } from '../../../talos/wire/talos-faults.ts';
import { MemoryFiles } from '../memory-files.ts';
import { VirtualClock } from '../virtual-clock.ts';
import { InMemoryMachines } from './in-memory-machines.ts';
import { InstallingKubernetes, systemWorkloads } from './installing-kubernetes.ts';

const crashed = defineFault<object>('test/crashed', {
  kind: 'operator',
  exitCode: 1,
  title: () => 'the process has died',
  state: () => '',
  remedy: () => '',
});

/** After it has accepted a config, a machine looks unchanged, then installs, then is down, and then runs. */
const phases = { unchanged: seconds(5), installing: seconds(40), rebooting: seconds(60) };
const etcdStart: Millis = seconds(10);
/** From the bootstrap until the Kubernetes API is ready. */
const apiStart: Millis = seconds(30);

const healthy: TalosNodeHealth = {
  services: ['machined', 'apid', 'trustd', 'etcd', 'kubelet'].map((id) => ({
    id,
    state: 'Running',
    lastMessage: '',
    messages: [],
  })),
  staticPods: [{ name: 'kube-system/kube-apiserver' }],
  diagnostics: [],
};

/** Returns a machine config without known issues, and the bootstrap manifests. */
const talosClient = {
  cosiGet: async () => ({ spec: 'version: v1alpha1\n' }),
  cosiList: async () => [{ spec: systemWorkloads }],
} as unknown as TalosClient;

/** By the rack file keys that a test has replaced. Parsing the manifest takes longer than an install. */
const manifests = new WeakMap<object, Promise<readonly KubeObject[]>>();
const fluxFiles = { readText: async (path: string) => readFileSync(path, 'utf8') };

/** Blank in-process machines in virtual time, on which the install plan runs. They count every effect. */
export class InstallableRack {
  readonly clock = new VirtualClock();
  readonly files = new MemoryFiles();
  readonly spec: RackSpec;
  /** Every config, bootstrap and set of secrets, such as `config cp-1`, with its time. */
  readonly effects: { readonly what: string; readonly at: Millis }[] = [];
  /** The step of every journal record. */
  readonly records: string[] = [];
  readonly kubernetes: InstallingKubernetes;
  readonly #blank = new InMemoryMachines();
  readonly #manifest: Promise<readonly KubeObject[]>;

  /** `keys` replace those of a rack file with flannel and a Flux source. */
  constructor(names: readonly string[], keys: Partial<RackSpec>) {
    const machines = names.map((name, at) => {
      const { uuid: _, ...model } = ensureMachine(healthySpec, name.startsWith('cp-') ? 'cp-1' : 'node-1');
      const { mac } = this.#blank.unpack();
      return { ...model, name, address: `10.0.0.${11 + at}`, mac, disk: { serial: mac } };
    });
    this.spec = { ...healthySpec, ...keys, machines };
    this.kubernetes = new InstallingKubernetes(this.clock, this.spec.cluster.cni !== 'none');
    this.#manifest =
      manifests.get(keys) ?? readFluxManifest({ spec: this.spec, path: 'simulator/flux-install.yaml' }, fluxFiles);
    manifests.set(keys, this.#manifest);
  }

  /**
   * Runs the plan as a new process would. It dies after writing `records` journal records, and from then on has no
   * effect. Returns `undefined` if it died.
   */
  async install(records = Infinity): Promise<PlanResult | undefined> {
    const { clock, files } = this;
    const death = new AbortController();
    const journal = await Journal.open('/journal', { files, clock });
    const append = journal.append.bind(journal);
    let left = records;
    journal.append = async (record) => {
      if (left-- > 0) {
        this.records.push('step' in record ? record.step : '');
        await append(record);
      }
      if (left > 0) return;
      death.abort();
      throw crashed({});
    };
    const plan = installPlan(this.#deps(death.signal), { manifest: await this.#manifest, run: '', hasVolumes: false });
    const { signal: stop } = death;
    const running = runPlan({ plan, journal, clock, emit: () => undefined, pollEvery: seconds(4), stop, pause: stop });
    await running.catch(() => undefined);
    return stop.aborted ? undefined : running;
  }

  #deps(dead: AbortSignal): InstallDeps {
    const { spec, clock, files } = this;
    const ensureAlive = () => {
      if (dead.aborted) throw crashed({});
    };
    const effect = async (what: string) => {
      ensureAlive();
      this.effects.push({ what, at: clock.monotonic() });
    };
    const accessFile = (what: 'talosconfig' | 'kubeconfig') => ({
      what,
      path: `/${what}`,
      files,
      isCurrent: async (text: string) => text === what,
      make: async () => what,
      onWritten: () => undefined,
    });
    return {
      spec,
      secrets: { path: '/secrets', exists: async () => this.#since('secrets') >= 0, mint: () => effect('secrets') },
      machine: (name) => {
        const entry = ensureMachine(spec, name);
        return {
          entry,
          talosVersion: spec.talos.version,
          approved: `serial ${entry.mac}` as DiskId,
          gates: [],
          find: async (one) => this.#observe(one),
          clock,
          progress: installProgress({ connect: async () => undefined }),
          parallel: 20,
          configure: () => effect(`config ${name}`),
        };
      },
      etcd: { queryEtcd: async (entry) => this.#etcd(entry), bootstrap: ({ name }) => effect(`bootstrap ${name}`) },
      talosconfig: accessFile('talosconfig'),
      kubeconfig: accessFile('kubeconfig'),
      ownClock: { id: 'own-clock', title: '', check: async () => pass },
      talos: (_entry, use) => use(talosClient),
      recordConfig: (name) => effect(`changed config ${name}`),
      warn: () => undefined,
      vitals: async () => healthy,
      etcdCluster: async () => ({ problems: [] }) as Partial<EtcdCluster> as EtcdCluster,
      kube: (use) => use(this.#updatedKubernetes().client(ensureAlive)),
    };
  }

  #updatedKubernetes(): InstallingKubernetes {
    if (this.#since('bootstrap') < apiStart) return this.kubernetes;
    this.kubernetes.start();
    for (const machine of this.spec.machines)
      if (this.#since(`config ${machine.name}`) >= phases.rebooting) this.kubernetes.register(machine);
    return this.kubernetes;
  }

  /** The time since the first effect that starts with this text; negative if there was none. */
  #since(start: string): number {
    return this.clock.monotonic() - (this.effects.find(({ what }) => what.startsWith(start))?.at ?? Infinity);
  }

  #observe({ name, mac, address }: MachineSpec): TalosObservation {
    const blank = this.#blank.observe(this.#blank.all.find((one) => one.mac === mac)?.leased ?? '');
    const since = this.#since(`config ${name}`);
    if (since < phases.unchanged) return blank;
    if (since < phases.installing) return { ...blank, mode: 'configured', stage: 'installing' };
    if (since < phases.rebooting) throw talosUnreachable({ at: address, call: 'a call', reason: 'no response' });
    const { version } = this.spec.talos;
    return {
      ...blank,
      address,
      version,
      mode: 'configured',
      stage: 'running',
      bootMark: 'installed',
      systemDisk: 'sda',
    };
  }

  #etcd({ name }: MachineSpec): EtcdView {
    if (this.#since('bootstrap') < etcdStart)
      return { kind: 'waiting', isBootstrapping: this.#since(`bootstrap ${name}`) >= 0 };
    const controlPlanes = this.spec.machines.filter(({ role }) => role === 'controlplane');
    return { kind: 'member', members: controlPlanes.map((one) => ({ hostname: one.name, isLearner: false })) };
  }
}
