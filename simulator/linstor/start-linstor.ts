import { storageClasses } from '../../cluster/catalog/linstor/storage-classes.ts';
import { connectKube } from '../../cluster/index.ts';

/** What LINSTOR's operator would bring: the simulated LINSTOR answers from now on. */
export async function startLinstorController(kubeconfig: string): Promise<void> {
  const kube = connectKube(kubeconfig);
  const metadata = { name: 'linstor-controller', namespace: 'default' };
  await kube.apply({ apiVersion: 'v1', kind: 'Service', metadata, spec: { ports: [{ port: 3370 }] } });
  const spec = { template: { spec: { containers: [{ name: 'linstor-controller', image: 'piraeus-server' }] } } };
  await kube.apply({ apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec });
  await kube.close();
}

/** What a repository would have Flux bring: LINSTOR, and volumes with two copies. */
export async function startLinstor(kubeconfig: string): Promise<void> {
  await startLinstorController(kubeconfig);
  const kube = connectKube(kubeconfig);
  const [replicated] = storageClasses({ storageNodes: 2, pools: [], copies: 2 });
  if (replicated !== undefined) await kube.apply(replicated);
  await kube.close();
}
