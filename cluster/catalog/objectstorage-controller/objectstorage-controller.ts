import type { Component } from '../component.ts';

const commit = 'f75d47509dae3e4ed0fd18ce0a60474b78e8d29b';
const version = 'v0.2.2';
const image = 'registry.k8s.io/sig-storage/objectstorage-controller';

export const objectstorageController: Component = {
  id: 'objectstorage-controller',
  title: 'Container Object Storage Interface',
  purpose: 'bucket API, served by SeaweedFS',
  license: 'Apache-2.0',
  manifest: {
    url: `https://github.com/kubernetes-sigs/container-object-storage-interface?ref=${commit}`,
    version,
    commit,
    // The manifest names an image in a staging registry, which deletes old images.
    changes: {
      images: [{ name: 'gcr.io/k8s-staging-sig-storage/objectstorage-controller', newName: image, newTag: version }],
    },
  },
  namespace: { name: 'container-object-storage-system' },
  needs: ['network'],
  images: [`${image}:${version}`],
  isRetained: true,
};
