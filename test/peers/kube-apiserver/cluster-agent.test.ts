import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { agentApiVersion, agentName, rackwrightNamespace } from '../../../cluster/catalog/cluster-agent/names.ts';
import { dig, digList, isCordoned, type KubeClient, type KubeObject } from '../../../cluster/index.ts';
import type { StampedEvent } from '../../../core/event.ts';
import { minutes } from '../../../core/values/millis.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { hangLimit } from '../../runner/hang-limit.ts';
import {
  annotate,
  applyManifests,
  type ReplicaOptions,
  startReplica,
  untilPhase,
} from '../../sim/harness/agent-replicas.ts';
import { expectExit } from '../../sim/harness/expect-exit.ts';
import { statusKinds } from '../../sim/harness/read-status.ts';
import { sampleIndex } from '../../sim/harness/sampling.ts';
import { type CommandRun, startTestRack, type TestRack } from '../../sim/harness/start-test-rack.ts';
import { containerHost } from './agent/container-host.ts';
import { issueTalosSecrets } from './agent/issue-talos-secrets.ts';
import { type Container, type PodNode, preparePod } from './agent/prepare-pod.ts';
import { readTable } from './agent/read-table.ts';
import { startAgentCluster } from './agent/start-agent-cluster.ts';
import type { ApiServer } from './agent/start-api-server.ts';
import { startKubePrism } from './agent/start-kube-prism.ts';

const size = { controlPlanes: 3, workers: 3 };
const names = ['cp-1', 'cp-2', 'cp-3', 'node-1', 'node-2', 'node-3'];
const plain = { isPlain: true } as const;
const opened = new AsyncDisposableStack();
let testRack: TestRack;
let api: ApiServer;
let kube: KubeClient;
let rack: KubeObject;
const pods: { readonly node: PodNode; readonly container: Container }[] = [];
const events: StampedEvent[] = [];

beforeAll(async () => {
  testRack = await startTestRack({
    number: 142,
    speed: 60,
    change: (scenario) => resizeScenario(scenario, size),
    changeFile: (text) => resizeRackFile(text, size).replace('v1.13.9', 'v1.13.8'),
  });
  opened.defer(() => testRack.close());
  api = await startAgentCluster(testRack, opened);
  ({ kube } = api);
  rack = await applyManifests(testRack, kube);
  await issueTalosSecrets(testRack, kube);
});
afterAll(() => opened.disposeAsync());

/** Runs a pod of the agent's Deployment on a control plane. */
async function startPod(name: string, address: string, onEvent: NonNullable<ReplicaOptions['onEvent']>): Promise<void> {
  const node = { name, address, folder: join(testRack.folder, name) };
  const deployment = await kube.get('apps/v1', 'Deployment', agentName, rackwrightNamespace);
  const container = await preparePod(deployment!, node, api);
  pods.push({ node, container });
  const host = await containerHost(container, node);
  const env = { PATH: '/usr/sbin:/usr/bin', HOME: '/root', ...container.env };
  opened.defer(startReplica(testRack, { args: container.args, env, host, onEvent }));
}

const machines = async () =>
  (await kube.list(agentApiVersion, 'RackMachine', rackwrightNamespace)).map((one) =>
    dig(one, 'status', 'talosVersion'),
  );
const untilMachinesRun = (version: string) =>
  vi.waitFor(async () => expect(await machines()).toEqual(names.map(() => version)), {
    timeout: hangLimit,
    interval: 500,
  });

describe('the cluster agent on a real API server', () => {
  it.each([
    ['a Talos version that is no release', { talos: { version: 'latest' } }],
    ['another name', { name: 'other' }],
    ['a window that is none', { clusterAgent: { window: 'tonight' } }],
    ['automatic approval at level watch', { clusterAgent: { level: 'watch', approval: 'automatic' } }],
  ])('rejects a Rack with %s', async (_what, spec) => {
    await expect(kube.change({ ...rack, spec })).rejects.toMatchObject({ code: 'kube/rejected' });
  });

  it('upgrades 3 + 3 machines once each, while its leader is paused, killed, partitioned, left without its Rack and aborted', async () => {
    // Counted in started and waiting steps of all replicas. Each machine has about six.
    const kills = new Set([
      3 + sampleIndex('first kill of the leader', 6),
      9 + sampleIndex('second kill of the leader', 5),
    ]);
    let count = 0;
    const ownNodeChanged: string[] = [];
    const upgradesStarted = new Set<string>();
    let partition: Promise<void> | undefined;
    let deletion: Promise<void> | undefined;
    let abort: Promise<CommandRun> | undefined;
    let pause: Promise<CommandRun> | undefined;
    for (const [node, address] of Object.entries({ 'cp-1': '127.142.0.11', 'cp-2': '127.142.0.12' })) {
      const { cutUntil } = await startKubePrism(address, api.port, opened);
      await startPod(node, address, (event, send) => {
        events.push(event);
        if (event.type !== 'step.started' && event.type !== 'step.waiting') return;
        if (event.machine === undefined || event.step.startsWith('fetch/')) return;
        if (kills.has(++count)) send('SIGKILL');
        if (event.type !== 'step.started') return;
        if (event.machine === node) ownNodeChanged.push(event.step);
        if (event.step.startsWith('upgrade/')) upgradesStarted.add(event.step);
        if (upgradesStarted.size === 1) pause ??= testRack.run(['pause'], plain);
        if (upgradesStarted.size === 3) partition ??= cutUntil(testRack.clock.sleep(minutes(3)));
        if (upgradesStarted.size === 4) deletion ??= kube.delete(agentApiVersion, 'Rack', 'demo', rackwrightNamespace);
        if (upgradesStarted.size === 5) abort ??= testRack.run(['abort'], plain);
      });
    }
    const written = () => names.map((name) => testRack.rack.statistics().machines.get(name)?.upgrades.length);
    await untilPhase(kube, 'UpToDate');
    await untilMachinesRun('v1.13.8');
    const scrapes = pods.map(async ({ node, container }) => {
      const metrics = await (await fetch(`http://${node.address}:${container.probePort}/metrics`)).text();
      return /^rackwright_agent_leader (\d)$/m.exec(metrics)?.[1];
    });
    expect(new Set(await Promise.all(scrapes))).toEqual(new Set(['0', '1']));

    await testRack.changeFile((text) => text.replace('v1.13.8', 'v1.13.9'));
    await applyManifests(testRack, kube);
    const plan = await untilPhase(kube, 'AwaitingApproval');
    expect([plan['machines'], written()]).toEqual([6, [0, 0, 0, 0, 0, 0]]);
    expect(await readTable(api, 'racks', 'demo')).toMatchObject({ Talos: 'v1.13.9', Level: 'manage' });
    expect(await readTable(api, 'operations', 'demo')).toMatchObject({
      Phase: 'AwaitingApproval',
      Plan: plan['planHash'],
      Machines: 6,
    });
    expect(await readTable(api, 'rackmachines', 'node-1')).toMatchObject({
      Role: 'worker',
      Talos: 'v1.13.8',
      Reachable: true,
      Cordoned: false,
    });
    await annotate(kube, 'approve', String(plan['planHash']));

    await untilPhase(kube, 'Running');
    await untilPhase(kube, 'Waiting');
    expectExit((await pause)!, 0);
    expect([upgradesStarted.size, await statusKinds(testRack)]).toEqual([1, expect.arrayContaining(['runs-paused'])]);
    expectExit(await testRack.run(['resume'], plain), 0);

    // Without its Rack, the agent finishes the machine in progress and starts no other.
    await untilPhase(kube, 'Blocked');
    expect([upgradesStarted.size, (await kube.list('v1', 'Node')).filter(isCordoned)]).toEqual([4, []]);
    await applyManifests(testRack, kube);

    await untilPhase(kube, 'Failed', 'Blocked');
    expectExit((await abort)!, 0);
    expectExit(await testRack.run(['watch']), 130);
    expectExit(await testRack.run(['upgrade', '--yes', '--only', 'os']), 0);
    const { conditions } = await untilPhase(kube, 'UpToDate', 'Failed');
    await untilMachinesRun('v1.13.9');
    await partition;

    expect(written()).toEqual([1, 1, 1, 1, 1, 1]);
    expect(testRack.rack.statistics().departures.flatMap(({ othersDown }) => othersDown)).toEqual([]);
    expect([ownNodeChanged, count > Math.max(...kills)]).toEqual([[], true]);
    expect((await kube.list('v1', 'Node')).filter(isCordoned)).toEqual([]);
    expect(digList({ conditions }, 'conditions')[0]).toMatchObject({ type: 'Ready', status: 'True' });
    const reasons = (await kube.list('v1', 'Event', rackwrightNamespace)).map((one) => one['reason']);
    expect(reasons).toEqual(expect.arrayContaining(['AwaitingApproval', 'Running', 'Failed', 'UpToDate']));
  });

  it('writes nothing but its Lease while nothing changes', async () => {
    const versions = async () => {
      const own = ['RackMachine', 'Operation'].map((kind) => kube.list(agentApiVersion, kind, rackwrightNamespace));
      const all = await Promise.all([...own, kube.list('v1', 'ConfigMap', rackwrightNamespace)]);
      return all.flat().map(({ metadata }) => metadata.resourceVersion);
    };
    await testRack.clock.sleep(minutes(2));
    const before = await versions();
    await testRack.clock.sleep(minutes(3));
    expect(await versions()).toEqual(before);
  });

  it('monitors and backs up at level watch, without os:admin', async () => {
    await testRack.changeFile((text) => text.replace('"level":"manage"', '"level":"watch"'));
    await applyManifests(testRack, kube);
    await untilPhase(kube, 'Watching');
    await issueTalosSecrets(testRack, kube);
    for (const { node, container } of pods) {
      await container.syncSecrets();
      // As on a node where the agent has never run an upgrade.
      for (const name of ['age.key', 'backups'])
        await rm(join(node.folder, 'var/lib/rackwright', name), { recursive: true, force: true });
    }
    events.length = 0;
    await testRack.changeFile((text) => `${text}backups: { everyHours: 6 }\n`);
    await applyManifests(testRack, kube);
    await kube.change({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'node-1' }, spec: { unschedulable: true } });
    const isBackup = (event: StampedEvent) => event.type === 'file.written' && event.path.endsWith('.db.age');
    await vi.waitFor(() => expect(events.some(isBackup)).toBe(true), { timeout: hangLimit, interval: 500 });
    await vi.waitFor(
      async () => {
        const machine = await kube.get(agentApiVersion, 'RackMachine', 'node-1', rackwrightNamespace);
        expect(machine?.['status']).toMatchObject({ reachable: true, ready: true, cordoned: true });
      },
      { timeout: hangLimit, interval: 500 },
    );
  });
});
