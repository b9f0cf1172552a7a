import { backupNameOf } from '../../../agent/etcd/backup/backup-name.ts';
import type { ResetOptions } from '../../../agent/node/reset/run-reset.ts';
import type { Emit } from '../../../core/event.ts';
import { faultFrom } from '../../../core/fault.ts';
import { Journal } from '../../../core/journal/journal.ts';
import { pass } from '../../../core/plan/gate.ts';
import { runPlan } from '../../../core/plan/run-plan.ts';
import { done, type Plan } from '../../../core/plan/step.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes, seconds } from '../../../core/values/millis.ts';
import { healthySpec } from '../../../installer/preflight/testing/healthy-rack.ts';
import type { MachinePower } from '../../../pxe/index.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { queryEtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import { bootServerSwitch } from '../../../rack/boots/boot-server-switch.ts';
import { watchRack } from '../../../rack/machines/inventory/watch-rack.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { encodeMachineSnapshot, installStepId } from '../../../rack/memory/machine-history.ts';
import { rackMemory } from '../../../rack/memory/rack-memory.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { RunOutcome } from '../../../rack/run/run-outcome.ts';
import { MemoryFiles } from '../memory-files.ts';
import { VirtualClock } from '../virtual-clock.ts';
import { InMemoryKubernetes } from './in-memory-kubernetes.ts';
import { type InMemoryMachine, InMemoryMachines } from './in-memory-machines.ts';

export type InMemoryCommand = (
  rack: OpenRack,
  entry: MachineSpec,
  options: ResetOptions,
) => Promise<RunOutcome | undefined>;

/** An in-process cluster of cp-1 … and node-1 …, with virtual time and a real journal. Its backup is always fresh. */
export class InMemoryRack {
  readonly machines = new InMemoryMachines();
  readonly kubernetes: InMemoryKubernetes;
  readonly journal: Journal;
  readonly clock: VirtualClock;
  /** The events of all runs. */
  readonly events: Parameters<Emit>[0][] = [];
  spec: RackSpec = { ...healthySpec, machines: [] };
  power: MachinePower | undefined;

  private constructor(journal: Journal, clock: VirtualClock, hasLinstor: boolean) {
    this.journal = journal;
    this.clock = clock;
    this.kubernetes = new InMemoryKubernetes(this.machines, hasLinstor);
  }

  static async start({ controlPlanes = 3, workers = 1, hasLinstor = false } = {}): Promise<InMemoryRack> {
    const clock = new VirtualClock();
    const rack = new InMemoryRack(
      await Journal.open('/journal', { files: new MemoryFiles(), clock }),
      clock,
      hasLinstor,
    );
    for (let at = 1; at <= controlPlanes + workers; at++) {
      const [like, name] = at > controlPlanes ? ['node-1', `node-${at - controlPlanes}`] : ['cp-1', `cp-${at}`];
      const { uuid: _, ...model } = ensureMachine(healthySpec, like);
      const entry = { ...model, name, address: `10.0.0.${10 + at}`, mac: rack.machines.unpack().mac };
      rack.spec = { ...rack.spec, machines: [...rack.spec.machines, entry] };
      await rack.install(name);
    }
    return rack;
  }

  /** The machine that the rack file entry refers to. */
  machine(name: string): InMemoryMachine {
    const machine = this.machines.all.find(({ mac }) => mac === ensureMachine(this.spec, name).mac);
    if (machine === undefined) throw new Error(`no machine matches ${name}`);
    return machine;
  }

  assignSpare(name: string): void {
    const { mac } = this.machines.unpack();
    this.spec = {
      ...this.spec,
      machines: this.spec.machines.map((one) => (one.name === name ? { ...one, mac } : one)),
    };
  }

  /** Installs the machine without checks or prompts. */
  async install(name: string): Promise<void> {
    const [machine, step] = [this.machine(name), installStepId(name)];
    machine.config = ensureMachine(this.spec, name);
    this.machines.boot(machine);
    this.kubernetes.nodes();
    await this.journal.append({ type: 'step.started', step, memory: encodeMachineSnapshot({ macs: [machine.mac] }) });
    await this.journal.append({ type: 'step.confirmed', step });
  }

  /**
   * Runs a command with `--yes --confirm NAME`, and returns the outcome kind or the fault codes. `afterStep` can abort
   * it.
   */
  async run(
    command: InMemoryCommand,
    name: string,
    afterStep: (step: string, leave: () => void) => void = () => undefined,
  ): Promise<string> {
    const [leaving, scouting] = [new AbortController(), new AbortController()];
    const rack = this.#open(leaving.signal, (event) => {
      this.events.push(event);
      if (event.type === 'step.done') afterStep(event.step, () => leaving.abort());
    });
    const scout = rack.watch.scout(minutes(2), scouting.signal);
    await this.clock.sleep(seconds(1));
    const approval = { yes: true, confirm: [name], prompt: async () => 'no' };
    const options = { ...rack.options, machine: name, approval, discoveryTimeout: minutes(5) } as ResetOptions;
    const outcome = await command(rack, ensureMachine(this.spec, name), options).catch((thrown: unknown) => ({
      kind: 'failed' as const,
      faults: [faultFrom(thrown)],
    }));
    scouting.abort();
    await scout;
    if (outcome?.kind !== 'failed') return outcome?.kind ?? 'done';
    for (const fault of outcome.faults) if (fault.kind === 'bug') throw fault;
    return outcome.faults.map(({ code }) => code).join();
  }

  #open(stop: AbortSignal, emit: Emit): OpenRack {
    const { spec, clock, journal, machines } = this;
    const controlPlanes = spec.machines.filter(({ role }) => role === 'controlplane');
    const cluster: ClusterAccess = {
      talos: async ({ address }, use) => use(machines.client(address)),
      etcdCluster: (entries, signal) => queryEtcdCluster(entries, cluster.talos, signal, controlPlanes),
      kube: (use) => use(this.kubernetes.client),
      kubeAt: (_entry, use) => use(this.kubernetes.client),
    };
    const addresses = machines.all.map(({ leased }) => leased);
    return {
      ...{ journal, cluster, memory: rackMemory(journal), power: async () => this.power },
      options: { rackFile: { spec }, stateDirectory: '/', emit, stop, pause: stop },
      ports: { clock, largeFiles: { list: async () => [backupNameOf(spec.name, clock.now())] } },
      watch: watchRack({
        ...{ spec, clock, emit, addresses },
        read: async (at) => machines.observe(at),
        remember: () => undefined,
      }),
      bootServer: bootServerSwitch(async () => ({ close: async () => undefined })),
      claim: {
        step: { id: 'claim-cluster', title: '', after: [], timeout: minutes(1), check: async () => done },
        gate: { id: 'cluster-claim', title: '', check: async () => pass },
      },
      orders: { standing: () => ({ locked: new Map() }), now: async () => ({ locked: new Map() }) },
      execute: (plan: Plan) => runPlan({ plan, journal, clock, emit, stop, pause: stop, pollEvery: seconds(30) }),
    } as unknown as OpenRack;
  }
}
