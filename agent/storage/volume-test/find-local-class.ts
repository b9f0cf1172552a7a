import { digList, digText, type KubeClient, type VolumeClass } from '../../../cluster/index.ts';
import { groupOf } from '../../../core/rack-spec/pools-of.ts';

/** Finds the OpenEBS StorageClass of a local pool; `undefined` until both the class and its driver exist. */
export async function findLocalClass(kube: KubeClient, pool: string): Promise<VolumeClass | undefined> {
  const [classes, daemons] = await Promise.all([
    kube.list('storage.k8s.io/v1', 'StorageClass'),
    kube.list('apps/v1', 'DaemonSet'),
  ]);
  const chosen = classes.find((one) =>
    ['volgroup', 'poolname'].some((key) => digText(one, 'parameters', key) === groupOf('local', pool)),
  );
  const image = daemons
    .flatMap((one) => digList(one, 'spec', 'template', 'spec', 'containers'))
    .flatMap((container) => digText(container, 'image') ?? [])
    .find((one) => /openebs\/(lvm|zfs)-driver/.test(one));
  if (chosen === undefined || image === undefined) return undefined;
  return { name: chosen.metadata.name, image, copies: 1, allowsRemoteAccess: false };
}
