import { once } from 'node:events';
import { rename, rm, writeFile } from 'node:fs/promises';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { agentApiVersion, rackwrightNamespace } from '../../../cluster/catalog/cluster-agent/names.ts';
import {
  connectKube,
  dig,
  digList,
  digText,
  isCordoned,
  type KubeClient,
  type KubeObject,
} from '../../../cluster/index.ts';
import { type KubeTransport, openTransport } from '../../../cluster/kube/wire/kube-transport.ts';
import type { StampedEvent } from '../../../core/event.ts';
import { minutes } from '../../../core/values/millis.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { parseSecretsFile } from '../../../talos/index.ts';
import { createKubeCredentials } from '../../fakes/kube-credentials.ts';
import { hangLimit } from '../../runner/hang-limit.ts';
import { annotate, applyManifests, enableAgent, startReplica, untilPhase } from '../../sim/harness/agent-replicas.ts';
import { expectExit } from '../../sim/harness/expect-exit.ts';
import { sampleIndex } from '../../sim/harness/sampling.ts';
import { type CommandRun, startTestRack, type TestRack } from '../../sim/harness/start-test-rack.ts';
import { buildControlPlane } from './build-control-plane.ts';
import { startControlPlane } from './start-control-plane.ts';

const size = { controlPlanes: 3, workers: 3 };
const names = ['cp-1', 'cp-2', 'cp-3', 'node-1', 'node-2', 'node-3'];
const plain = { isPlain: true } as const;
const opened = new AsyncDisposableStack();
let testRack: TestRack;
let kube: KubeClient;
let transport: KubeTransport;
let server: { readonly port: number; readonly authority: string };
let rack: KubeObject;
const events: StampedEvent[] = [];

const post = (path: string, body: object) =>
  transport.sendForJson({
    method: 'POST',
    path,
    contentType: 'application/json',
    body: JSON.stringify(body),
    what: path,
  });

/** Replaces the pods' talosconfig, as Talos does. */
async function issueTalosconfig(...roles: string[]): Promise<void> {
  const flags = roles.flatMap((role) => ['--role', role]);
  expectExit(await testRack.run(['talosconfig', ...flags, '--file', 'issued.talosconfig'], plain), 0);
  await rename(join(testRack.folder, 'issued.talosconfig'), join(testRack.folder, 'pod.talosconfig'));
}

/** Creates the mirror pods of the simulated control planes, as their kubelets would. */
async function copyStaticPods(): Promise<void> {
  const simulated = connectKube((await testRack.file('demo.kubeconfig')).text);
  const pods = await simulated.list('v1', 'Pod', 'kube-system');
  await simulated.close();
  for (const pod of pods.filter(({ metadata }) => /^kube-(apiserver|controller|scheduler)/.test(metadata.name))) {
    const { name } = pod.metadata;
    const path = '/api/v1/namespaces/kube-system/pods';
    const containers = digList(pod, 'spec', 'containers').map((one) => ({ name: 'main', image: dig(one, 'image') }));
    const metadata = { name, annotations: { ...pod.metadata.annotations, 'kubernetes.io/config.mirror': name } };
    await post(path, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata,
      spec: { nodeName: dig(pod, 'spec', 'nodeName'), containers },
    });
    const body = JSON.stringify({ status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] } });
    const contentType = 'application/merge-patch+json';
    await transport.send({ method: 'PATCH', path: `${path}/${name}/status`, contentType, body, what: name });
  }
}

beforeAll(async () => {
  testRack = await startTestRack({
    number: 142,
    speed: 60,
    change: (scenario) => resizeScenario(scenario, size),
    changeFile: (text) => resizeRackFile(text, size).replace('v1.13.9', 'v1.13.8'),
  });
  opened.defer(() => testRack.close());
  expectExit(await testRack.up(), 0);
  expectExit(await testRack.run(['secrets', 'export', 'secrets.yaml'], plain), 0);
  const credentials = await createKubeCredentials(
    parseSecretsFile((await testRack.file('secrets.yaml')).text).kubernetesCa,
  );
  const controlPlane = await startControlPlane(await buildControlPlane(), credentials);
  opened.defer(() => controlPlane.stop());
  server = { port: controlPlane.port, authority: credentials.authority.crt };
  const kubeconfig = await credentials.kubeconfig(server.port);
  [kube, transport] = [connectKube(kubeconfig), openTransport(kubeconfig)];
  opened.defer(() => Promise.all([kube.close(), transport.close()]).then(() => undefined));
  await vi.waitFor(async () => expect(await kube.readyz()).toBe(true), { timeout: hangLimit, interval: 500 });
  const status = { conditions: [{ type: 'Ready', status: 'True' }], nodeInfo: { kubeletVersion: 'v1.34.1' } };
  for (const name of names) await post('/api/v1/nodes', { apiVersion: 'v1', kind: 'Node', metadata: { name }, status });
  await copyStaticPods();
  // The machines stay simulated, but from here on the agent and the command line reach the real Kubernetes.
  await writeFile(join(testRack.folder, 'demo.kubeconfig'), kubeconfig);
  await enableAgent(testRack, {});
  await issueTalosconfig('os:admin');
  rack = await applyManifests(testRack, kube);
});
afterAll(() => opened.disposeAsync());

/** Gives a replica the agent's service account, and a way to the API server that `cut` closes for a while. */
async function connectReplica(node: string) {
  const sockets = new Set<Socket>();
  let isCut = false;
  const proxy = createServer((client) => {
    const upstream = connect(server.port, '127.0.0.1');
    for (const socket of [client, upstream]) {
      sockets.add(socket);
      socket.on('error', () => undefined).on('close', () => sockets.delete(socket));
      if (isCut) socket.destroy();
    }
    client.pipe(upstream).pipe(client);
  }).listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  opened.defer(() => void proxy.close());
  const request = await post(`/api/v1/namespaces/${rackwrightNamespace}/serviceaccounts/rackwright-agent/token`, {
    spec: {},
  });
  const cluster = {
    server: `https://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    'certificate-authority-data': Buffer.from(server.authority).toString('base64'),
  };
  const config = {
    clusters: [{ name: 'pod', cluster }],
    users: [{ name: 'pod', user: { token: digText(request, 'status', 'token') } }],
    contexts: [{ name: 'pod', context: { cluster: 'pod', user: 'pod' } }],
    'current-context': 'pod',
  };
  await writeFile(
    join(testRack.folder, `${node}.kubeconfig`),
    JSON.stringify({ apiVersion: 'v1', kind: 'Config', ...config }),
  );
  return {
    kubeconfig: `${node}.kubeconfig`,
    cut: async () => {
      isCut = true;
      for (const socket of sockets) socket.destroy();
      await testRack.clock.sleep(minutes(3));
      isCut = false;
    },
  };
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

  it('upgrades 3 + 3 machines once each, while its leader is killed, partitioned, left without its Rack and aborted', async () => {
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
    for (const node of ['cp-1', 'cp-2']) {
      const { kubeconfig, cut } = await connectReplica(node);
      const onEvent = (event: StampedEvent, kill: () => void) => {
        events.push(event);
        if (event.type !== 'step.started' && event.type !== 'step.waiting') return;
        if (event.machine === undefined || event.step.startsWith('fetch/')) return;
        if (kills.has(++count)) kill();
        if (event.type !== 'step.started') return;
        if (event.machine === node) ownNodeChanged.push(event.step);
        if (event.step.startsWith('upgrade/')) upgradesStarted.add(event.step);
        if (upgradesStarted.size === 3) partition ??= cut();
        if (upgradesStarted.size === 4) deletion ??= kube.delete(agentApiVersion, 'Rack', 'demo', rackwrightNamespace);
        if (upgradesStarted.size === 5) abort ??= testRack.run(['abort'], plain);
      };
      opened.defer(startReplica(testRack, { node, kubeconfig, onEvent, talosconfig: 'pod.talosconfig' }));
    }
    const written = () => names.map((name) => testRack.rack.statistics().machines.get(name)?.upgrades.length);
    await untilPhase(kube, 'UpToDate');
    await untilMachinesRun('v1.13.8');

    await testRack.changeFile((text) => text.replace('v1.13.8', 'v1.13.9'));
    await applyManifests(testRack, kube);
    const plan = await untilPhase(kube, 'AwaitingApproval');
    expect([plan['machines'], written()]).toEqual([6, [0, 0, 0, 0, 0, 0]]);
    await annotate(kube, 'approve', String(plan['planHash']));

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
    await testRack.changeFile(
      (text) => `${text.replace('"level":"manage"', '"level":"watch"')}backups: { everyHours: 6 }\n`,
    );
    await applyManifests(testRack, kube);
    await untilPhase(kube, 'Watching');
    await issueTalosconfig('os:reader', 'os:etcd:backup');
    for (const node of ['cp-1', 'cp-2'])
      await rm(join(testRack.folder, `pod-${node}/backups`), { recursive: true, force: true });
    events.length = 0;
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
