import { storageClasses } from '../../../cluster/catalog/linstor/storage-classes.ts';
import { connectKube } from '../../../cluster/index.ts';

/** What a repository would have Flux bring: the simulated LINSTOR answers from now on, and volumes have two copies. */
export async function startLinstor(kubeconfig: string): Promise<void> {
  const kube = connectKube(kubeconfig);
  const metadata = { name: 'linstor-controller', namespace: 'default' };
  await kube.apply({ apiVersion: 'v1', kind: 'Service', metadata, spec: { ports: [{ port: 3370 }] } });
  const spec = { template: { spec: { containers: [{ name: 'linstor-controller', image: 'piraeus-server' }] } } };
  await kube.apply({ apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec });
  const [replicated] = storageClasses({ storageNodes: 2, pools: [], copies: 2 });
  if (replicated !== undefined) await kube.apply(replicated);
  await kube.close();
}
