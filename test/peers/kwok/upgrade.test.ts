import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { digText, isCordoned, type KubeClient, type KubeObject } from '../../../cluster/index.ts';
import { mentions } from '../../fakes/mentions.ts';
import { hangLimit } from '../../runner/hang-limit.ts';
import { expectExit } from '../../sim/harness/expect-exit.ts';
import { startLargeTestRack } from '../../sim/harness/start-large-test-rack.ts';
import type { CommandRun, TestRack } from '../../sim/harness/start-test-rack.ts';
import { PodWatcher } from './pod-watcher.ts';
import { startCluster } from './start-cluster.ts';

const nodes = Array.from({ length: 60 }, (_, at) => `m-${String(at + 1).padStart(4, '0')}`);
/** With the DaemonSet these make 600 pods. Their PodDisruptionBudgets allow, delay or forbid eviction. */
const apps = [
  { app: 'web', kind: 'Deployment', replicas: 529, minAvailable: 250 },
  { app: 'database', kind: 'StatefulSet', replicas: 10, minAvailable: 9 },
  { app: 'ledger', kind: 'Deployment', replicas: 1, minAvailable: 1 },
];
const about = (app: string) => ({ metadata: { name: app, namespace: 'default' }, selector: { matchLabels: { app } } });
function workload(kind: string, app: string, more: object = {}, podSpec: object = {}): KubeObject {
  const { metadata, selector } = about(app);
  const template = {
    metadata: { labels: { app } },
    spec: { automountServiceAccountToken: false, containers: [{ name: app, image: app }], ...podSpec },
  };
  return { apiVersion: 'apps/v1', kind, metadata, spec: { selector, template, ...more } };
}
function budget(app: string, minAvailable: number): KubeObject {
  const { metadata, selector } = about(app);
  return { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: { selector, minAvailable } };
}

const opened = new AsyncDisposableStack();
const witness = new PodWatcher();
let testRack: TestRack;
let kube: KubeClient;
const untilServing = (pods: number) => vi.waitFor(() => expect(witness.serving()).toBe(pods), { timeout: hangLimit });

beforeAll(async () => {
  const cluster = await startCluster(opened);
  ({ kube } = cluster);
  await witness.watch(cluster.kubeconfig);
  for (const name of nodes)
    await kube.applyFor(
      'kubelet',
      { apiVersion: 'v1', kind: 'Node', metadata: { name, labels: { 'kubernetes.io/hostname': name } } },
      {},
    );
  await kube.apply(workload('DaemonSet', 'network'));
  await untilServing(nodes.length);
  for (const { app, kind, replicas, minAvailable } of apps) {
    await kube.apply(workload(kind, app, { replicas }));
    await kube.apply(budget(app, minAvailable));
  }
  await untilServing(600);
  testRack = await startLargeTestRack({ machines: nodes.length, speed: 10 });
  opened.defer(() => testRack.close());
  expectExit(await testRack.up(['--yes', '--parallel', '60']), 0);
  // The machines stay simulated, but from here on the command reaches the real Kubernetes.
  await writeFile(join(testRack.folder, 'demo.kubeconfig'), cluster.kubeconfig);
  await testRack.changeFile((text) => text.replace('v1.13.8', 'v1.13.9'));
});
afterAll(() => opened.disposeAsync());

const command = ['upgrade', 'rack.yaml', '--only', 'os', '--yes'];
const cordoned = async () => (await kube.list('v1', 'Node')).filter(isCordoned).map(({ metadata }) => metadata.name);
const written = () => [...testRack.rack.statistics().machines.values()].flatMap(({ upgrades }) => upgrades);
const reasons = ({ events }: CommandRun) =>
  events.flatMap((event) => (event.type === 'step.waiting' || event.type === 'plan.doubted' ? [event.reason] : []));
/** Starts an upgrade of one machine, and interrupts it when it waits for that reason. */
const leftAt = (machine: string, reason: RegExp) => {
  let isLeft = false;
  return testRack.run([...command, '--machine', machine], {
    onEvent(event, interrupt) {
      if (isLeft || event.type !== 'step.waiting' || !reason.test(event.reason)) return;
      isLeft = true;
      interrupt();
    },
  });
};

describe('rackwright upgrade on a real control plane with 60 nodes and 600 pods', () => {
  it('drains no node while the CNI pod of another is not ready, and reports that in the plan', async () => {
    const pod = (await kube.podsOn('m-0020')).find((one) => digText(one, 'metadata', 'labels', 'app') === 'network');
    const mark = (labels: Record<string, string>) =>
      kube.apply({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: pod!.metadata.name, namespace: 'default', labels },
      });
    await mark({ broken: 'yes' });
    await untilServing(599);
    const run = await leftAt('m-0010', /network-\w+ .*m-0020/);
    await mark({});
    await untilServing(600);
    expectExit(run, 130);
    expect(run.events.find((event) => event.type === 'plan.proposed')?.plan.gates?.[0]).toMatchObject({
      gate: 'daemon-sets',
      status: 'wait',
    });
    expect(witness.fewest.has('web')).toBe(false);
  });

  it('names a blocking PodDisruptionBudget before and during the wait, and leaves the node unchanged', async () => {
    const run = await leftAt(
      nodes.find((name) => witness.appsOn(name).includes('ledger'))!,
      /PodDisruptionBudget default\/ledger/,
    );
    expectExit(run, 130);
    expect(reasons(run).join('\n')).toMatch(
      /PodDisruptionBudget.*ledger[^]*ReplicaSet.*PodDisruptionBudget default\/ledger\D+0\D+20.*\b1\b.*\b1\b/,
    );
    expect([witness.fewest.get('ledger'), await cordoned(), written()]).toEqual([undefined, [], []]);
  });

  it('drains a node whose pod tolerates the cordon and keeps returning', async () => {
    const name = nodes.findLast((one) => !witness.appsOn(one).some((app) => app === 'ledger' || app === 'database'))!;
    const pinned = { nodeSelector: { 'kubernetes.io/hostname': name }, tolerations: [{ operator: 'Exists' }] };
    await kube.apply(workload('Deployment', 'operator', { replicas: 1 }, pinned));
    await untilServing(601);
    const run = await testRack.run([...command, '--machine', name]);
    expectExit(run, 0);
    expect(reasons(run).join('\n')).toMatch(mentions('default/operator'));
    await kube.apply(workload('Deployment', 'operator', { replicas: 0 }, pinned));
    await untilServing(600);
  });

  it('upgrades all nodes, a third at a time, drains each first, and respects PodDisruptionBudgets and existing cordons', async () => {
    await kube.apply(workload('Deployment', 'ledger', { replicas: 2 }));
    await kube.applyFor(
      'somebody',
      { apiVersion: 'v1', kind: 'Node', metadata: { name: 'm-0030' }, spec: { unschedulable: true } },
      {},
    );
    await untilServing(601);
    const aboard = new Set<string>();
    for (const name of nodes)
      testRack.rack.machine(name).disks[0]!.install!.boot.onWritten = () => {
        for (const app of witness.appsOn(name)) aboard.add(app);
      };
    const run = await testRack.run([...command, '--workers', '34%']);
    expectExit(run, 0);
    await untilServing(601);
    expect(witness.isCutOff).toBe(false);
    for (const { app, minAvailable } of apps) expect(witness.fewest.get(app), app).toBeGreaterThanOrEqual(minAvailable);
    expect([[...aboard], await cordoned(), written().length]).toEqual([['network'], ['m-0030'], 60]);
  });
});
