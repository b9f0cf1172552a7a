import type { KubeObject } from '../../kube/kube-object.ts';

/** A StorageClass that Flux recreates when it changes. */
export const storageClass = (
  { name, driver, isDefault = false }: { readonly name: string; readonly driver: string; readonly isDefault?: boolean },
  parameters: Readonly<Record<string, string>>,
  volumeBindingMode: 'Immediate' | 'WaitForFirstConsumer',
): KubeObject => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: {
    name,
    annotations: {
      // Parameters are immutable, but they change when a second machine is added. Existing volumes keep theirs.
      'kustomize.toolkit.fluxcd.io/force': 'enabled',
      ...(isDefault ? { 'storageclass.kubernetes.io/is-default-class': 'true' } : {}),
    },
  },
  provisioner: driver,
  parameters,
  volumeBindingMode,
  allowVolumeExpansion: true,
});
