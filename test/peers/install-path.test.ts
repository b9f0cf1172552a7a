import { X509Certificate } from 'node:crypto';
import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { nodeWorld } from '../../bin/node-world.ts';
import type { StampedEvent } from '../../core/event.ts';
import type { Plan } from '../../core/plan/step.ts';
import { millis } from '../../core/values/millis.ts';
import { fullInstall, unpreparedPlan } from '../../installer/plan/full-install.ts';
import type { InstallDeps } from '../../installer/plan/install-plan.ts';
import { proposeInstall } from '../../installer/plan/propose-install.ts';
import { parseOverride } from '../../installer/preflight/override.ts';
import { loadRackFile } from '../../rack/index.ts';
import type { Approval } from '../../rack/run/approve-plan.ts';
import type { RackOptions } from '../../rack/run/open-rack.ts';
import { operate } from '../../rack/run/operate.ts';
import { runOnRack } from '../../rack/run/run-on-rack.ts';
import { scaledClock } from '../../simulator/time/scaled-clock.ts';
import { connectTalos, parseTalosconfig, type TalosKeys } from '../../talos/index.ts';
import { observeTalos } from '../../talos/testing/observe-talos.ts';
import { hangLimit } from '../runner/hang-limit.ts';
import { buildGo } from './build-go.ts';
import { type InstallingNode, startInstallingNode } from './start-installing-node.ts';

const address = '127.106.200.11';
const speed = 5;
/** The Go node has no Kubernetes, so the install runs only until the kubeconfig is written. */
const untilKubeconfig = (plan: Plan): Plan =>
  plan.filter(({ id }) => !/^(settings$|kubernetes-api$|nodes$|flux\/)/.test(id));

const rackFile = {
  apiVersion: 'rackwright.dev/v1alpha1',
  kind: 'Rack',
  name: 'peer',
  talos: { version: 'v1.13.9', installer: 'registry.example/siderolabs/installer' },
  kubernetes: { version: 'v1.34.1' },
  network: { interface: 'lo', subnet: '127.0.0.0/8', vip: '127.106.200.10', trustedBecause: 'loopback' },
  boot: {
    uki: { amd64: 'talos.efi' },
    ports: { dhcp: 20_206, proxyDhcp: 21_206, tftp: 22_206, http: 23_206 },
  },
  cluster: { cni: 'none' },
  machines: [
    {
      name: 'cp-1',
      role: 'controlplane',
      mac: '52:54:00:00:00:01',
      address,
      disk: { transport: 'nvme', maxSizeGB: 600 },
    },
  ],
  flux: {
    manifest: resolve('simulator/flux-install.yaml'),
    source: { kind: 'OCIRepository', url: 'oci://registry.example/peer', tag: 'latest', path: './' },
  },
};

describe("an install on a node built from Go's TLS and gRPC and Talos' machinery", () => {
  let folder: string;
  let node: InstallingNode;
  const events: StampedEvent[] = [];

  const up = async () => {
    const file = 'rack.yaml';
    const text = await readFile(join(folder, file), 'utf8');
    const never = new AbortController().signal;
    const options: RackOptions = {
      rackFile: await loadRackFile({ file, text, directory: folder }, nodeWorld.files),
      directory: folder,
      stateDirectory: join(folder, 'state'),
      cacheDirectory: join(folder, 'cache'),
      identityPath: join(folder, 'age.key'),
      command: 'rackwright up rack.yaml',
      resumeCommand: 'rackwright up rack.yaml',
      readOnly: false,
      writer: { fence: () => 1, isCurrent: async () => true, raise: async () => undefined },
      retry: [],
      emit: (event) => events.push({ ...event, at: new Date().toISOString() }),
      pause: never,
      stop: never,
    };
    const ports = {
      ...nodeWorld,
      host: { ...nodeWorld.host, isClockSynchronized: async () => true },
      clock: scaledClock(nodeWorld.clock, speed),
      fetchHttp: async () => ({ status: 200, headers: {}, text: '' }),
    };
    const overrides = [parseOverride('network-between=the clock of this test runs fast', ['cp-1'])];
    const approval: Approval = { yes: true, confirm: [], prompt: async () => 'no' };
    return runOnRack(options, ports, () =>
      operate({
        steps: async (open) => untilKubeconfig(await unpreparedPlan(open)),
        async propose(open) {
          const stepsOf = await fullInstall(open);
          const planOf = (deps: InstallDeps) => untilKubeconfig(stepsOf(deps));
          return proposeInstall(open, {
            overrides,
            discoveryTimeout: millis(speed * hangLimit),
            approval,
            planOf,
            done: 'kubeconfig',
          });
        },
      }),
    );
  };
  const done = () => events.flatMap((event) => (event.type === 'step.done' ? [event.step] : []));

  beforeAll(async () => {
    await buildGo('talos-node');
    folder = await mkdtemp(join(tmpdir(), 'rackwright-peer-'));
    await writeFile(join(folder, 'rack.yaml'), stringify(rackFile));
    await writeFile(join(folder, 'talos.efi'), 'UKI');
    await nodeWorld.files.makeDirectory(join(folder, 'state'), 0o700);
    node = await startInstallingNode(address);
  });
  afterAll(async () => {
    await node.stop();
    await rm(folder, { recursive: true, force: true });
  });

  it('goes from maintenance mode to a kubeconfig', async () => {
    expect(await observeTalos({ address })).toMatchObject({ mode: 'maintenance', stage: 'maintenance' });
    const exitCode = await up();
    const faults = events.flatMap((event) => ('fault' in event ? [event.fault] : []));
    expect([exitCode, faults]).toEqual([0, []]);
    expect(done().slice(0, 5)).toEqual(['discover/cp-1', 'secrets', 'talosconfig', 'install/cp-1', 'bootstrap-etcd']);
    expect(done().slice(5).sort()).toEqual(['etcd-health', 'health/cp-1', 'join-etcd', 'kubeconfig']);
  });

  it('leaves a machine that runs from the planned disk and accepts only our client certificates', async () => {
    await expect(observeTalos({ address })).rejects.toMatchObject({ code: 'talos/configured-by-others' });
    const [context] = parseTalosconfig(await readFile(join(folder, 'peer.talosconfig'), 'utf8')).contexts;
    const keys = context?.keys as TalosKeys;
    expect(await observeTalos({ address, keys })).toMatchObject({
      mode: 'configured',
      stage: 'running',
      systemDisk: 'nvme0n1',
    });
    const client = connectTalos({ address, keys });
    try {
      expect(await client.etcdMembers()).toMatchObject([{ hostname: 'cp-1', isLearner: false }]);
      await expect(client.bootstrap()).rejects.toMatchObject({ code: 'talos/already-exists' });
    } finally {
      client.close();
    }
  });

  it('writes a private kubeconfig that the node signed with the CA from the config', async () => {
    const path = join(folder, 'peer.kubeconfig');
    expect((await stat(path)).mode & 0o777).toBe(0o600);
    const { clusters, users } = parse(await readFile(path, 'utf8')) as {
      clusters: { cluster: Record<string, string> }[];
      users: { user: Record<string, string> }[];
    };
    const certificate = (encoded = '') => new X509Certificate(Buffer.from(encoded, 'base64'));
    const authority = certificate(clusters[0]?.cluster['certificate-authority-data']);
    const client = certificate(users[0]?.user['client-certificate-data']);
    expect(clusters[0]?.cluster['server']).toBe('https://127.106.200.10:6443');
    expect([client.verify(authority.publicKey), client.subject]).toEqual([true, 'O=system:masters\nCN=admin']);
  });

  it('changes nothing on a second run, and applies and bootstraps only once', async () => {
    events.length = 0;
    expect(await up()).toBe(0);
    expect(events.filter(({ type }) => type === 'step.started')).toEqual([]);
    const heard = await node.stop();
    const count = (name: string) => heard.filter(({ call }) => call === `/machine.MachineService/${name}`).length;
    // The second bootstrap is the rejected one from the test above.
    expect([count('ApplyConfiguration'), count('Bootstrap')]).toEqual([1, 2]);
  });
});
