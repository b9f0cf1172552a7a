import type { Component } from '../component.ts';

/** On a volume that is replicated already. */
const onVolume = (size: string) => ({ type: 'persistentVolumeClaim', size, storageClass: 'replicated' });

export const seaweedfs: Component = {
  id: 'seaweedfs',
  title: 'SeaweedFS',
  purpose: 'buckets, by S3',
  license: 'Apache-2.0',
  note: 'It asks for no keys before the first bucket is ordered.',
  chart: {
    repository: 'https://seaweedfs.github.io/seaweedfs/helm',
    name: 'seaweedfs',
    version: '4.31.0',
    digest: 'c03d79b5eb4e79c95f06bb23e5fbccce8eccae2c1ccd9fa8fe01ab6bc03feddd',
  },
  namespace: { name: 'seaweedfs' },
  values: ({ voters, replicas, has, dnsDomain }) => ({
    fullnameOverride: 'seaweedfs',
    global: { seaweedfs: { enableSecurity: true } },
    master: { replicas: voters, data: onVolume('1Gi'), logs: { type: '' } },
    volume: { replicas: replicas(2), dataDirs: [{ name: 'data', maxVolumes: 0, ...onVolume('50Gi') }] },
    // It alone knows which file is where, in a database in its volume, which two of them could not share.
    filer: { replicas: 1, data: onVolume('5Gi'), logs: { type: '' } },
    // Not `enableAuth`: with keys in a file it would not hear of those that are made for buckets.
    s3: { enabled: true, replicas: replicas(2), logs: { type: '' } },
    // The chart would tell the owner of a bucket HTTPS and port 443, where nobody answers.
    cosi: { enabled: has('objectstorage-controller'), endpoint: `http://seaweedfs-s3.seaweedfs.svc.${dnsDomain}:8333` },
  }),
  needs: ['storage'],
  after: ['objectstorage-controller'],
  images: [
    'chrislusf/seaweedfs:4.31',
    'ghcr.io/seaweedfs/seaweedfs-cosi-driver:v0.1.2',
    'gcr.io/k8s-staging-sig-storage/objectstorage-sidecar:v20250711-controllerv0.2.0-rc1-80-gc2f6e65',
  ],
  isKept: true,
};
