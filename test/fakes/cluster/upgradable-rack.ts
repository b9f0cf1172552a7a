import { uncordonOnExit } from '../../../agent/disruption/uncordon-on-exit.ts';
import { defaultPolicy } from '../../../agent/upgrade/default-policy.fixture.ts';
import { type RollbackOptions, rollback } from '../../../agent/upgrade/rollback/run-rollback.ts';
import { upgradeTalos } from '../../../agent/upgrade/talos/upgrade-talos.ts';
import type { UpgradeOptions } from '../../../agent/upgrade/upgrade-options.ts';
import { isCordoned, type KubeObject } from '../../../cluster/index.ts';
import type { Event } from '../../../core/event.ts';
import { defineFault } from '../../../core/fault.ts';
import { minutes } from '../../../core/values/millis.ts';
import { ReadCache } from '../../../rack/access/read-cache.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { RackJob } from '../../../rack/run/run-on-rack.ts';
import type { TalosClient } from '../../../talos/index.ts';
import { MemoryFiles } from '../memory-files.ts';
import { InMemoryRack } from './in-memory-rack.ts';
import { InMemoryTalos } from './in-memory-talos.ts';

const killed = defineFault<object>('test/killed', {
  kind: 'operator',
  title: () => 'killed',
  state: () => '',
  remedy: () => '',
});

interface Shutdown {
  readonly name: string;
  readonly at: Date;
  /** The node was cordoned and had no pods, and all other machines were running. */
  readonly isSafe: boolean;
}

/** An in-memory rack, with one pod on each node, that runs the real `upgrade --only os` and `rollback`. */
export class UpgradableRack {
  readonly rack: InMemoryRack;
  readonly shutdowns: Shutdown[] = [];
  /** The warnings and plans of the last run. */
  events: Event[] = [];
  /** Replaces calls of a machine's client. */
  intercept: (name: string, client: TalosClient) => Partial<TalosClient> = () => ({});
  #isDead = false;
  readonly #talos = new Map<string, InMemoryTalos>();

  private constructor(rack: InMemoryRack, version: string) {
    this.rack = rack;
    const { machines, kubernetes, clock } = rack;
    const pods = new Set(rack.spec.machines.map(({ name }) => name));
    for (const { name } of rack.spec.machines) {
      const talos = new InMemoryTalos(rack.machine(name), machines, clock, version);
      talos.onShutdown = () => {
        const isSafe = this.cordoned().includes(name) && !pods.has(name) && machines.all.every(({ isOn }) => isOn);
        this.shutdowns.push({ name, at: clock.now(), isSafe });
      };
      this.#talos.set(name, talos);
    }
    const nameAt = (address: string) => rack.spec.machines.find((one) => one.address === address)?.name ?? '';
    const [observe, client] = [machines.observe.bind(machines), machines.client.bind(machines)];
    machines.observe = (address) => ({ ...observe(address), ...this.talos(nameAt(address)).observe() });
    machines.client = (address) => {
      const base = client(address);
      const plain = this.talos(nameAt(address)).client(base);
      return { ...plain, ...this.intercept(nameAt(address), plain) };
    };
    const podOn = (name: string): KubeObject => ({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: { nodeName: name },
    });
    const list = kubernetes.client.list.bind(kubernetes.client);
    Object.assign(kubernetes.client, {
      podsOn: async (name: string) => (pods.has(name) ? [podOn(name)] : []),
      list: async (api: string, kind: string) => (kind === 'Pod' ? [...pods].map(podOn) : list(api, kind)),
      evict: async (name: string) => void pods.delete(name),
    });
    this.wants(version);
  }

  static async start(version: string, size: { controlPlanes: number; workers: number }): Promise<UpgradableRack> {
    const rack = await InMemoryRack.start(size);
    await rack.journal.append({ type: 'step.confirmed', step: 'bootstrap-etcd' });
    return new UpgradableRack(rack, version);
  }

  talos(name: string): InMemoryTalos {
    const talos = this.#talos.get(name);
    if (talos === undefined) throw new Error(`no machine is named ${name}`);
    return talos;
  }

  /** Sets the Talos version in the rack file. `schematic` is the start of its id. */
  wants(version: string, schematic = 'a'): this {
    const installer = `factory.talos.dev/metal-installer/${schematic.padEnd(64, '0')}`;
    this.rack.spec = { ...this.rack.spec, talos: { ...this.rack.spec.talos, version, installer } };
    return this;
  }

  cordoned(): readonly string[] {
    return this.rack.kubernetes
      .nodes()
      .filter(isCordoned)
      .map(({ metadata }) => metadata.name);
  }

  get warnings(): string {
    return this.events.flatMap((event) => (event.type === 'plan.doubted' ? [event.reason] : [])).join('\n');
  }

  /** Resolves to the outcome's kind or the fault codes. */
  upgrade(flags: Partial<UpgradeOptions> = {}): Promise<string> {
    const defaults = { ...defaultPolicy(), only: [], isStaged: false, through: undefined };
    return this.run(upgradeTalos, { ...defaults, ...flags });
  }

  rollback(machine: string, flags: Partial<RollbackOptions> = {}): Promise<string> {
    return this.run(rollback, { machine, usesBootMenu: false, ...flags });
  }

  /** Makes the journal as silent about a step as that of another computer. */
  async forget(step: string): Promise<void> {
    await this.rack.journal.append({ type: 'step.started', step, memory: {} });
    await this.rack.journal.append({ type: 'step.permitted', step, reason: 'another computer' });
  }

  /**
   * Runs a command that dies once it has written `count` journal records: from then on it can reach neither the journal,
   * the machines nor Kubernetes. Returns false if it ended before that.
   */
  async crashAfter(count: number, command: () => Promise<string>): Promise<boolean> {
    const { journal } = this.rack;
    const append = journal.append.bind(journal);
    let left = count;
    journal.append = async (record) => {
      if (left-- > 0) await append(record);
      if (left > 0) return;
      this.#isDead = true;
      throw killed({});
    };
    await command();
    journal.append = append;
    this.#isDead = false;
    return left <= 0;
  }

  /** Runs any job that changes this rack. */
  async run<Options>(
    jobOf: (options: Options) => RackJob,
    flags: Partial<Options> & { retry?: readonly string[] },
  ): Promise<string> {
    this.events = [];
    for (const step of flags.retry ?? [])
      await this.rack.journal.append({ type: 'step.permitted', step, reason: '--retry' });
    return this.rack.run((open, _entry, given) => {
      const emit = (event: Event) => void this.events.push(event);
      const options = { ...given, emit, answerTimeout: minutes(10), ...flags };
      const { talos, kube } = open.cluster;
      const cluster: OpenRack['cluster'] = {
        ...open.cluster,
        talos: (entry, use) => (this.#isDead ? Promise.reject(killed({})) : talos(entry, use)),
        kube: (use) => (this.#isDead ? Promise.reject(killed({})) : kube(use)),
      };
      const rack = {
        ...open,
        cluster,
        options,
        readCache: new ReadCache(this.rack.clock),
        secrets: { read: async () => undefined, login: () => undefined },
        ports: { ...open.ports, files: new MemoryFiles() },
      } as unknown as OpenRack;
      return uncordonOnExit(jobOf(options as Options)).work(rack);
    }, 'cp-1');
  }
}
