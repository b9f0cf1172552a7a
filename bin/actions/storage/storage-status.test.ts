import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { connectKube, type KubeClient } from '../../../cluster/index.ts';
import { serveKube } from '../../../simulator/kubernetes/kube-server.ts';
import { KubeStore } from '../../../simulator/kubernetes/objects/kube-store.ts';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { createKubeCredentials } from '../../../test/fakes/kube-credentials.ts';
import { linstorAnswer } from '../../../test/recorded/recorded-storage.ts';
import { nodeClock } from '../../adapters/host/node-clock.ts';
import { readPart } from '../../tui/data-sources.ts';
import { storageStatus } from './storage-status.ts';

const rackFile = `
apiVersion: rackwright.dev/v1alpha1
kind: Rack
name: rack-7
talos: { version: v1.13.9 }
kubernetes: { version: v1.34.1 }
network: { interface: eth1, subnet: 10.0.0.0/24, vip: 10.0.0.10 }
boot: { uki: { amd64: a.efi } }
machines:
  - { name: n1, role: controlplane, mac: '52:54:00:00:00:01', address: 10.0.0.1, disk: { serial: S1 } }
flux: { manifest: install.yaml, source: { kind: OCIRepository, url: 'oci://r/x', tag: latest } }
`;

describe('rackwright storage status', () => {
  const life = new AbortController();
  const store = new KubeStore({ clock: nodeClock, signal: life.signal });
  let server: Awaited<ReturnType<typeof serveKube>>;
  let kubeconfig: string;
  let client: KubeClient;
  let world: CliWorld;

  const object = (kind: string, more: object) =>
    client.apply({ apiVersion: 'v1', kind, metadata: { name: 'linstor-controller', namespace: 'default' }, ...more });
  const run = async () => {
    const exitCode = await storageStatus('rack.yaml', { output: 'table' }, world);
    return { exitCode, ...world.said };
  };
  const linstorReports = (resources: string, nodes = 'nodes-online') =>
    object('ConfigMap', {
      data: {
        'v1.nodes': JSON.stringify(linstorAnswer(nodes)),
        'v1.view.storage-pools': JSON.stringify(linstorAnswer('view-storage-pools')),
        'v1.view.resources': JSON.stringify(linstorAnswer(resources)),
      },
    });

  beforeAll(async () => {
    const credentials = await createKubeCredentials();
    const { server: own, authority } = credentials;
    const certificates = { certPem: own.crt, keyPem: own.key, clientCaPem: authority.crt };
    server = await serveKube(store, { address: '127.0.0.1', port: 0, ...certificates });
    kubeconfig = await credentials.kubeconfig(server.port);
    client = connectKube(kubeconfig);
  });
  beforeEach(async () => {
    world = new CliWorld();
    await world.files.writeAtomically('/work/rack.yaml', rackFile, 0o600);
    await world.files.writeAtomically('/work/rack-7.kubeconfig', kubeconfig, 0o600);
  });
  afterAll(async () => {
    life.abort();
    await client.close();
    await server.close();
  });

  it('reports that LINSTOR is missing instead of reporting healthy', async () => {
    expect(await run()).toMatchObject({
      exitCode: 1,
      out: '',
      err: expect.stringContaining('agent/no-linstor') as string,
    });
    await object('Service', { spec: { ports: [{ port: 3370 }] } });
    expect(await run()).toMatchObject({ exitCode: 1, err: expect.stringContaining('no endpoints') as string });
    await linstorReports('view-resources-fresh', 'nodes-empty');
    expect(await run()).toMatchObject({ exitCode: 1, out: '' });
  });

  it('shows in the TUI immediately, with the resync rate from the second poll on', async () => {
    await object('Service', { spec: { ports: [{ port: 3370 }] } });
    await linstorReports('view-resources-syncing');
    const readStatus = async (isFirst: boolean) =>
      JSON.stringify(
        await readPart({ part: 'storage', chosen: { rackFile: 'rack.yaml' }, isRackBusy: false, isFirst }, world),
      );
    expect(await readStatus(true)).toMatch(/SyncTarget\([\d.]+%\)"/);
    expect(world.clock.monotonic()).toBe(0);
    expect(await readStatus(false)).toContain('%), stalled');
  });

  it('exits with 0 when healthy, and with 2 and the worst first when replicas are disconnected', async () => {
    await linstorReports('view-resources-2-plus-tiebreaker');
    expect(await run()).toMatchObject({ exitCode: 0, err: '' });
    await linstorReports('view-resources-disconnected');
    world.said.out = '';
    const { exitCode, out } = await run();
    expect(exitCode).toBe(2);
    expect(out.split('\n')[1]).toMatch(/^volume +vol1 +n1 +UpToDate +n2 unknown, n3 Established +n2 Connecting/);
  });
});
