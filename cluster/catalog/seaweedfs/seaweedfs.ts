import type { Component } from '../component.ts';
import { memoryBounds } from '../memory-bounds.ts';

/** A claim on a replicated volume. */
const onVolume = (size: string) => ({ type: 'persistentVolumeClaim', size, storageClass: 'replicated' });

const resources = memoryBounds('128Mi', '4Gi');

/** The chart's driver cannot restart after a crash, and its sidecar is in a staging registry that deletes old images. */
const cosiImages = {
  driver: 'ghcr.io/seaweedfs/seaweedfs-cosi-driver:v0.3.1',
  sidecar: 'registry.k8s.io/sig-storage/objectstorage-sidecar:v0.2.2',
};

export const seaweedfs: Component = {
  id: 'seaweedfs',
  title: 'SeaweedFS',
  purpose: 'S3-compatible object storage',
  license: 'Apache-2.0',
  note: 'It requires no authentication until the first bucket is created.',
  chart: {
    repository: 'https://seaweedfs.github.io/seaweedfs/helm',
    name: 'seaweedfs',
    version: '4.44.0',
    digest: 'cf7741928657659424a7011a903f925bc1c480a00cb4c0a6df93da8feaaa9cf2',
  },
  namespace: { name: 'seaweedfs' },
  values: ({ voters, replicas, has, dnsDomain }) => ({
    fullnameOverride: 'seaweedfs',
    global: { seaweedfs: { enableSecurity: true } },
    master: { replicas: voters, data: onVolume('1Gi'), resources, logs: { type: '' } },
    volume: { replicas: replicas(2), dataDirs: [{ name: 'data', maxVolumes: 0, ...onVolume('50Gi') }], resources },
    // One replica: the filer keeps the file metadata in an embedded database that two replicas could not share.
    filer: { replicas: 1, data: onVolume('5Gi'), resources, logs: { type: '' } },
    // No `enableAuth`: with static credentials it would ignore the keys that are created for buckets.
    s3: { enabled: true, replicas: replicas(2), resources, logs: { type: '' } },
    // The chart's default endpoint uses HTTPS on port 443, where nothing listens.
    cosi: {
      enabled: has('objectstorage-controller'),
      image: cosiImages.driver,
      resources: memoryBounds('32Mi', '512Mi'),
      sidecar: { image: cosiImages.sidecar, resources: memoryBounds('32Mi', '512Mi') },
      endpoint: `http://seaweedfs-s3.seaweedfs.svc.${dnsDomain}:8333`,
    },
  }),
  needs: ['storage'],
  after: ['objectstorage-controller'],
  images: ['chrislusf/seaweedfs:4.44', ...Object.values(cosiImages)],
  isRetained: true,
};
