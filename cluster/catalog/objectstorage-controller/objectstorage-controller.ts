import type { Component } from '../component.ts';

const commit = 'f75d47509dae3e4ed0fd18ce0a60474b78e8d29b';

export const objectstorageController: Component = {
  id: 'objectstorage-controller',
  title: 'Container Object Storage Interface',
  purpose: 'bucket API, served by SeaweedFS',
  license: 'Apache-2.0',
  note: 'Its image has no release. It is in a staging registry that deletes old images.',
  manifest: {
    url: `https://github.com/kubernetes-sigs/container-object-storage-interface?ref=${commit}`,
    version: 'v0.2.2',
    commit,
  },
  namespace: { name: 'container-object-storage-system' },
  needs: ['network'],
  images: ['gcr.io/k8s-staging-sig-storage/objectstorage-controller:v20250905-controllerv0.2.0-rc1-100-gd904c62'],
  isRetained: true,
};
