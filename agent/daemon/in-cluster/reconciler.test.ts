import { describe, expect, it } from 'vitest';
import { unreachableFault } from '../../../cluster/kube/wire/kube-faults.ts';
import type { PlanView } from '../../../core/plan/plan-view.ts';
import type { ClusterAgentSettings } from '../../../core/rack-spec/keys/cluster-agent.ts';
import { minutes } from '../../../core/values/millis.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import type { AgentRack, UpgradeResult } from './agent-upgrade.ts';
import type { Operation, OperationStatus } from './operation-resource.ts';
import { Reconciler } from './reconciler.ts';

const fellBack = { code: 'agent/fell-back', title: 'fell back', state: '', remedy: '', places: [], retry: 'upgrade/a' };

/** A cluster whose machines in `behind` need an upgrade. Its clock starts on a Thursday at midnight. */
class Cluster {
  readonly clock = new VirtualClock();
  settings: Partial<ClusterAgentSettings>;
  behind = ['a', 'b'];
  status: OperationStatus | undefined;
  readonly requests: { -readonly [Key in keyof Operation['requests']]?: string | undefined } = {};
  digest = 'one';
  otherRun: string | undefined;
  paused: string | undefined;
  isApiDown = false;
  plans = 0;
  /** The `retry` of each run. */
  readonly runs: (readonly string[])[] = [];
  onRun: (consume: (step: string) => Promise<void>) => Promise<UpgradeResult> = async () => {
    this.behind = [];
    return { kind: 'finished' };
  };
  #leader = this.#start();

  constructor(settings: Partial<ClusterAgentSettings> = {}) {
    this.settings = { level: 'manage', ...settings };
  }

  changeLeader(): void {
    this.#leader = this.#start();
  }

  /** Reconciles a few times, and returns the phase. */
  async settle(): Promise<string | undefined> {
    for (let round = 0; round < 3; round += 1) await this.round();
    return this.status?.phase;
  }

  round(): Promise<'hand-over' | undefined> {
    return this.#leader.reconcile();
  }

  #start(): Reconciler {
    const reach = () => {
      if (this.isApiDown) throw unreachableFault({ server: 'api', what: 'get', isSecret: false }, 'refused');
    };
    return new Reconciler({
      clock: this.clock,
      operation: {
        read: async () => {
          reach();
          return {
            status: this.status,
            requests: { approve: undefined, retry: undefined, suspend: undefined, ...this.requests },
          };
        },
        write: async (status) => {
          reach();
          this.status = status;
        },
        clear: async (request) => void (this.requests[request] = undefined),
      },
      load: async () => ({
        digest: this.digest,
        rack: { rackFile: { spec: { clusterAgent: this.settings } } } as AgentRack,
      }),
      otherRun: async () => this.otherRun,
      pausedFor: async () => this.paused,
      plan: async () => {
        this.plans += 1;
        const machines = this.behind.map((name) => ({ name, changes: [{ path: 'Talos', before: '1', after: '2' }] }));
        return machines.length === 0
          ? { kind: 'finished' }
          : { kind: 'planned', plans: [{ machines } as unknown as PlanView] };
      },
      execute: (_desired, retry, consume) => {
        this.runs.push(retry);
        return this.onRun(consume);
      },
    });
  }
}

async function failedCluster(): Promise<Cluster> {
  const cluster = new Cluster({ approval: 'automatic' });
  cluster.requests.retry = 'before the failure';
  cluster.onRun = async () => ({ kind: 'failed', faults: [fellBack] });
  expect(await cluster.settle()).toBe('Failed');
  return cluster;
}

describe('a plan', () => {
  it('is made once, and runs only when its hash is approved', async () => {
    const cluster = new Cluster();
    cluster.requests.approve = 'another';
    expect([await cluster.settle(), cluster.plans, cluster.runs]).toEqual(['AwaitingApproval', 1, []]);
    cluster.requests.approve = cluster.status?.planHash;
    expect([await cluster.settle(), cluster.runs.length, cluster.requests.approve]).toEqual(['UpToDate', 1, undefined]);
  });

  it.each([
    ['the machines', (cluster: Cluster) => cluster.behind.push('c')],
    ['the Rack', (cluster: Cluster) => (cluster.digest = 'two')],
  ])('does not run with the approval from before %s changed', async (_what, change) => {
    const cluster = new Cluster();
    await cluster.settle();
    cluster.requests.approve = cluster.status?.planHash;
    change(cluster);
    expect([await cluster.settle(), cluster.runs]).toEqual(['AwaitingApproval', []]);
  });

  it('is not made at level watch', async () => {
    const cluster = new Cluster({ level: 'watch' });
    expect([await cluster.settle(), cluster.plans]).toEqual(['Watching', 0]);
  });

  it('waits for its window, a pause and the command line', async () => {
    const cluster = new Cluster({ approval: 'automatic', window: 'Fri 01:00-02:00' });
    await cluster.clock.sleep(minutes(90));
    expect(await cluster.settle()).toBe('Waiting');
    await cluster.clock.sleep(minutes(24 * 60));
    cluster.paused = 'an alert';
    await cluster.settle();
    Object.assign(cluster, { paused: undefined, otherRun: 'a laptop' });
    await cluster.settle();
    expect(cluster.runs).toEqual([]);
    cluster.otherRun = undefined;
    expect(await cluster.settle()).toBe('UpToDate');
  });

  it('waits for the next window if this one closes during the run, and keeps its approval', async () => {
    const cluster = new Cluster({ window: '00:00-01:00' });
    await cluster.settle();
    cluster.requests.approve = cluster.status?.planHash;
    const finish = cluster.onRun;
    cluster.onRun = () => cluster.clock.sleep(minutes(70)).then(() => ({ kind: 'yielded', reason: 'window' }));
    expect([await cluster.settle(), cluster.runs.length]).toEqual(['Waiting', 1]);
    Object.assign(cluster, { behind: ['b'], onRun: finish });
    await cluster.clock.sleep(minutes(23 * 60));
    expect([await cluster.settle(), cluster.runs.length]).toEqual(['UpToDate', 2]);
  });

  it('is finished by the next leader without a new approval, even after the window has closed', async () => {
    const cluster = new Cluster({ window: '00:00-01:00' });
    await cluster.settle();
    cluster.requests.approve = cluster.status?.planHash;
    const finish = cluster.onRun;
    cluster.onRun = async () => ({ kind: 'yielded', reason: 'own-node' });
    expect(await cluster.round()).toBe('hand-over');
    Object.assign(cluster, { behind: ['b'], onRun: finish });
    await cluster.clock.sleep(minutes(90));
    cluster.changeLeader();
    expect(await cluster.settle()).toBe('UpToDate');
  });
});

describe('a failure', () => {
  it('outlasts time, a new leader and a changed Rack', async () => {
    const cluster = await failedCluster();
    await cluster.clock.sleep(minutes(7 * 60));
    cluster.changeLeader();
    cluster.digest = 'two';
    expect([await cluster.settle(), cluster.runs.length]).toEqual(['Failed', 1]);
  });

  it('is stored once the API is back, and the run is not repeated', async () => {
    const cluster = new Cluster({ approval: 'automatic' });
    cluster.onRun = async () => {
      cluster.isApiDown = true;
      return { kind: 'failed', faults: [fellBack] };
    };
    await expect(cluster.round()).rejects.toMatchObject({ code: 'kube/unreachable' });
    cluster.isApiDown = false;
    expect([await cluster.settle(), cluster.runs.length]).toEqual(['Failed', 1]);
  });

  it('is retried once: the permission survives a handover, but not the start of the step', async () => {
    const cluster = await failedCluster();
    cluster.requests.retry = 'now';
    cluster.onRun = async () => ({ kind: 'yielded', reason: 'own-node' });
    await cluster.round();
    cluster.onRun = (consume) => consume('upgrade/a').then(() => ({ kind: 'postponed', reason: 'killed' }));
    await cluster.round();
    await cluster.round();
    expect(cluster.runs).toEqual([[], ['upgrade/a'], ['upgrade/a'], []]);
  });

  it('ends when the command line has finished the work', async () => {
    const cluster = await failedCluster();
    cluster.otherRun = 'a laptop';
    await cluster.settle();
    Object.assign(cluster, { otherRun: undefined, behind: [] });
    expect(await cluster.settle()).toBe('UpToDate');
  });

  it('follows an etcd restore, and voids the restored approval', async () => {
    const cluster = new Cluster();
    cluster.status = { phase: 'Running', message: '', desiredState: 'one', isApproved: true };
    cluster.requests.suspend = 'etcd was restored';
    expect(await cluster.settle()).toBe('Failed');
    cluster.requests.retry = 'now';
    expect([await cluster.settle(), cluster.runs]).toEqual(['AwaitingApproval', []]);
  });
});
