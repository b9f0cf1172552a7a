import { storageClasses } from '../../cluster/catalog/linstor/storage-classes.ts';
import { connectKube } from '../../cluster/index.ts';

/** Creates the Service and Deployment that the Piraeus operator would, which makes the simulated LINSTOR reachable. */
export async function startLinstorController(kubeconfig: string): Promise<void> {
  const kube = connectKube(kubeconfig);
  const metadata = { name: 'linstor-controller', namespace: 'default' };
  await kube.apply({ apiVersion: 'v1', kind: 'Service', metadata, spec: { ports: [{ port: 3370 }] } });
  const spec = { template: { spec: { containers: [{ name: 'linstor-controller', image: 'piraeus-server' }] } } };
  await kube.apply({ apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec });
  await kube.close();
}

/** Deploys LINSTOR and a two-replica StorageClass, as Flux would from a repository. */
export async function startLinstor(kubeconfig: string): Promise<void> {
  await startLinstorController(kubeconfig);
  const kube = connectKube(kubeconfig);
  const [replicated] = storageClasses({ storageNodes: 2, pools: [], copies: 2 });
  if (replicated !== undefined) await kube.apply(replicated);
  await kube.close();
}
