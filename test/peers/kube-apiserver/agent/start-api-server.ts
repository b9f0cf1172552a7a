import { vi } from 'vitest';
import { connectKube, digText, type KubeClient } from '../../../../cluster/index.ts';
import { openTransport } from '../../../../cluster/kube/wire/kube-transport.ts';
import type { CertificateAndKey } from '../../../../talos/keys/certificates/certificate.ts';
import { createKubeCredentials } from '../../../fakes/kube-credentials.ts';
import { hangLimit } from '../../../runner/hang-limit.ts';
import { buildControlPlane } from '../build-control-plane.ts';
import { startControlPlane } from '../start-control-plane.ts';

export interface ApiServer {
  /** A client with `kubeconfig`, which is an admin's. */
  readonly kube: KubeClient;
  readonly kubeconfig: string;
  readonly port: number;
  readonly authority: string;
  readonly post: (path: string, body: object) => Promise<unknown>;
  readonly setStatus: (path: string, status: object) => Promise<unknown>;
  readonly tokenOf: (namespace: string, account: string) => Promise<string>;
}

/** Starts a real API server and etcd, and waits until they are ready. */
export async function startApiServer(opened: AsyncDisposableStack, ca?: CertificateAndKey): Promise<ApiServer> {
  const credentials = await createKubeCredentials(ca);
  const controlPlane = await startControlPlane(await buildControlPlane(), credentials);
  opened.defer(() => controlPlane.stop());
  const { port } = controlPlane;
  const kubeconfig = await credentials.kubeconfig(port);
  const [kube, transport] = [connectKube(kubeconfig), openTransport(kubeconfig)];
  opened.defer(() => Promise.all([kube.close(), transport.close()]).then(() => undefined));
  await vi.waitUntil(() => kube.readyz().catch(() => false), { timeout: hangLimit, interval: 250 });
  const send = (method: 'POST' | 'PATCH', contentType: string, path: string, body: object) =>
    transport.sendForJson({ method, path, contentType, body: JSON.stringify(body), what: path });
  const post: ApiServer['post'] = (path, body) => send('POST', 'application/json', path, body);
  return {
    kube,
    kubeconfig,
    port,
    authority: credentials.authority.crt,
    post,
    setStatus: (path, status) => send('PATCH', 'application/merge-patch+json', `${path}/status`, { status }),
    async tokenOf(namespace, account) {
      const request = await post(`/api/v1/namespaces/${namespace}/serviceaccounts/${account}/token`, { spec: {} });
      return digText(request, 'status', 'token') ?? '';
    },
  };
}
