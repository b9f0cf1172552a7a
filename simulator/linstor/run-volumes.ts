import { dig, digList, digText, type KubeObject } from '../../cluster/kube/kube-object.ts';
import type { Clock } from '../../core/ports.ts';
import type { KubeStore } from '../kubernetes/objects/kube-store.ts';
import { pace } from '../time/pace.ts';
import type { SimLinstor } from './sim-linstor.ts';

const driver = 'linstor.csi.linbit.com';

/**
 * Simulates the LINSTOR CSI driver and the scheduler until the signal aborts: binds a PVC once enough nodes have its
 * pool, then schedules the pods that use it.
 */
export async function runVolumes(
  store: KubeStore,
  linstor: SimLinstor,
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<void> {
  while (!signal.aborted) {
    if (linstor.pools.nodes().length > 0) {
      const claims = store.all('v1', 'PersistentVolumeClaim');
      for (const claim of claims) bind(claim);
      for (const name of linstor.volumes.copies.keys())
        if (!claims.some(({ metadata }) => metadata.name === name)) linstor.volumes.copies.delete(name);
      for (const pod of store.all('v1', 'Pod')) place(pod);
    }
    await clock.sleep(pace.lookAgain, signal);
  }

  function bind(claim: KubeObject): void {
    const name = digText(claim, 'spec', 'storageClassName') ?? '';
    const storageClass = store.find('storage.k8s.io/v1', 'StorageClass', name);
    const copies = Number(dig(storageClass, 'parameters', `${driver}/autoPlace`) ?? 1);
    const pool = digText(storageClass, 'parameters', `${driver}/storagePool`) ?? 'data';
    const nodes = linstor.pools.nodes(pool);
    const isOurs = digText(storageClass, 'provisioner') === driver;
    if (digText(claim, 'status', 'phase') === 'Bound' || !isOurs || copies > nodes.length) return;
    linstor.volumes.make(claim.metadata.name, pool, nodes.toSorted().slice(0, copies));
    store.put({ ...claim, status: { phase: 'Bound' } }, 'csi');
  }

  function place(pod: KubeObject): void {
    const claims = digList(pod, 'spec', 'volumes').flatMap(
      (volume) => digText(volume, 'persistentVolumeClaim', 'claimName') ?? [],
    );
    if (claims.length === 0 || dig(pod, 'spec', 'nodeName') !== undefined) return;
    const isBound = (name: string) =>
      digText(store.find('v1', 'PersistentVolumeClaim', name, pod.metadata.namespace), 'status', 'phase') === 'Bound';
    if (!claims.every(isBound)) return;
    const nodeName = digText(pod, 'spec', 'nodeSelector', 'kubernetes.io/hostname') ?? linstor.pools.nodes()[0];
    store.put({ ...pod, spec: { ...(pod['spec'] as object), nodeName } }, 'scheduler');
  }
}
