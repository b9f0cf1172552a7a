import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import { nodeRandom } from '../../../bin/adapters/host/node-random.ts';
import { type KubeClient, linstorRequests, readStorage, sendToLinstor } from '../../../cluster/index.ts';
import { createLeaf } from '../../../talos/keys/certificates/certificate.ts';
import { createKubeCredentials } from '../../fakes/kube-credentials.ts';
import { linstorAnswer } from '../../recorded/recorded-storage.ts';
import { hangLimit } from '../../runner/hang-limit.ts';
import { freePorts } from '../free-ports.ts';
import { startCluster } from './start-cluster.ts';

const name = 'linstor-controller';
const parts = linstorAnswer('view-resources-2-plus-tiebreaker') as readonly object[];
const answers: Readonly<Record<string, unknown>> = {
  '/v1/nodes': linstorAnswer('nodes-online'),
  '/v1/view/resources': Array.from({ length: 100 }, () => parts).flat(),
};
const opened = new AsyncDisposableStack();
const heard: string[] = [];
let status = 200;
let kube: KubeClient;
let folder: string;

/** kwok runs container commands on this computer. A `curl` wrapper stands in for the pod's mounts and DNS. */
async function startServers(kubeletPort: number, port: number): Promise<void> {
  const { authority, server: kubelet } = await createKubeCredentials();
  const leaf = (usage: 'server' | 'client') =>
    createLeaf(
      { authority, kind: 'ecdsa-p256', hours: 1, usage, commonName: name },
      { clock: nodeClock, random: nodeRandom },
    );
  const [server, client] = [await leaf('server'), await leaf('client')];
  const linstor = createServer(
    { cert: server.crt, key: server.key, ca: authority.crt, requestCert: true },
    (request, response) => {
      void text(request).then((body) => {
        heard.push([request.method, request.url, request.headers['content-type'], body].join(' '));
        return response.writeHead(status).end(JSON.stringify(answers[request.url ?? ''] ?? []));
      });
    },
  );
  await once(opened.use(linstor).listen(port, '127.0.0.1'), 'listening');
  const spec = { execs: [{ containers: [name], local: {} }] };
  const files = {
    ...{
      'ca.crt': authority.crt,
      'tls.crt': client.crt,
      'tls.key': client.key,
      'kubelet.pem': `${kubelet.crt}\n${kubelet.key}`,
    },
    'exec.yaml': JSON.stringify({
      apiVersion: 'kwok.x-k8s.io/v1alpha1',
      kind: 'ClusterExec',
      metadata: { name },
      spec,
    }),
    curl: `#!/bin/bash\nPATH=\${PATH#*:} exec curl --connect-to ${name}:3371:127.0.0.1:${port} "\${@/\\/etc\\/linstor\\/client/${folder}}"\n`,
  };
  for (const [file, content] of Object.entries(files)) await writeFile(join(folder, file), content, { mode: 0o700 });
  vi.stubEnv('PATH', `${folder}:${process.env['PATH'] ?? ''}`);
  opened.defer(() => void vi.unstubAllEnvs());
  ({ kube } = await startCluster(opened, [
    ...[`--config=${folder}/exec.yaml`, `--server-address=127.0.0.1:${kubeletPort}`],
    ...['cert', 'private-key'].map((what) => `--tls-${what}-file=${folder}/kubelet.pem`),
  ]));
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'rackwright-linstor-'));
  opened.defer(() => rm(folder, { recursive: true }));
  const [kubeletPort = 0, port = 0] = await freePorts(2);
  await startServers(kubeletPort, port);
  const metadata = { name, namespace: 'cozy-linstor', labels: { 'app.kubernetes.io/component': name } };
  for (const object of [
    { kind: 'Node', metadata: { name: 'n1', annotations: { 'kubelet-port': String(kubeletPort) } } },
    { kind: 'Namespace', metadata: { name: metadata.namespace } },
    { kind: 'ServiceAccount', metadata },
    { kind: 'Service', metadata, spec: { ports: [3370, 3371].map((one) => ({ name: `p${one}`, port: one })) } },
    { kind: 'Pod', metadata, spec: { nodeName: 'n1', serviceAccountName: name, containers: [{ name, image: name }] } },
  ])
    await kube.apply({ apiVersion: 'v1', ...object });
  await vi.waitFor(() => readStorage(kube), { timeout: hangLimit, interval: 500 });
});
afterAll(() => opened.disposeAsync());

it('reads from a LINSTOR that requires client certificates', async () => {
  expect((await readStorage(kube))?.replicas).toHaveLength(300);
});

it('sends it write requests', async () => {
  const request = linstorRequests.reattachReplica('vol1', 'n1');
  await sendToLinstor(kube, request);
  expect(heard).toContain(`PUT ${request.path} application/json ${JSON.stringify(request.body)}`);
});

it('rejects a list that comes with an error', async () => {
  status = 500;
  await expect(readStorage(kube)).rejects.toMatchObject({ code: 'kube/linstor-silent', kind: 'environment' });
});

it("rejects a server that is not signed by the pod's CA", async () => {
  await writeFile(join(folder, 'ca.crt'), (await createKubeCredentials()).authority.crt);
  await expect(readStorage(kube)).rejects.toThrow(/curl: \((35|60)\)/);
});
