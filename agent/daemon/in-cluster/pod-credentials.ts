import { defineFault } from '../../../core/fault.ts';
import type { Files } from '../../../core/ports.ts';

const notInPod = defineFault<{ missing: string }>('agent/not-in-pod', {
  kind: 'operator',
  exitCode: 4,
  title: ({ missing }) => `The pod's Kubernetes credentials were not found: ${missing} is missing`,
  state: () => 'No request was sent to the cluster.',
  remedy: () =>
    'Run this command from the Deployment that rackwright cluster-agent manifests prints, or pass --kubeconfig.',
});

const accountDirectory = '/var/run/secrets/kubernetes.io/serviceaccount';

/**
 * Reads the kubeconfig at `path`, or else builds one from the pod's service account. Call it for each use, because the
 * kubelet replaces the token. Fault `agent/not-in-pod`.
 */
export async function readPodKubeconfig(
  path: string | undefined,
  {
    files,
    env,
  }: { readonly files: Pick<Files, 'readText'>; readonly env: Readonly<Record<string, string | undefined>> },
): Promise<string> {
  const need = (value: string | undefined, missing: string) => {
    if (value === undefined) throw notInPod({ missing });
    return value;
  };
  const read = async (file: string) => need(await files.readText(file), file);
  if (path !== undefined) return read(path);
  const host = need(env['KUBERNETES_SERVICE_HOST'], 'KUBERNETES_SERVICE_HOST');
  const server = `https://${host.includes(':') ? `[${host}]` : host}:${env['KUBERNETES_SERVICE_PORT'] ?? '443'}`;
  const authority = Buffer.from(await read(`${accountDirectory}/ca.crt`)).toString('base64');
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'pod', cluster: { server, 'certificate-authority-data': authority } }],
    users: [{ name: 'pod', user: { token: (await read(`${accountDirectory}/token`)).trim() } }],
    contexts: [{ name: 'pod', context: { cluster: 'pod', user: 'pod' } }],
    'current-context': 'pod',
  });
}
