import { defineService } from '../../service-kind.ts';

const objectClass = 'seaweedfs';

export const bucket = defineService({
  id: 'bucket',
  purpose: 'S3 bucket',
  needs: ['objectstorage-controller', 'seaweedfs'],
  values: {},
  objects: ({ name, namespace }) => [
    {
      apiVersion: 'objectstorage.k8s.io/v1alpha1',
      kind: 'BucketClaim',
      metadata: { name, namespace },
      spec: { bucketClassName: objectClass, protocols: ['s3'] },
    },
    {
      apiVersion: 'objectstorage.k8s.io/v1alpha1',
      kind: 'BucketAccess',
      metadata: { name, namespace },
      spec: {
        bucketClaimName: name,
        bucketAccessClassName: objectClass,
        credentialsSecretName: `${name}-access`,
        protocol: 's3',
      },
    },
  ],
  ready: [
    { apiVersion: 'objectstorage.k8s.io/v1alpha1', kind: 'BucketClaim', field: 'status.bucketReady', is: true },
    { apiVersion: 'objectstorage.k8s.io/v1alpha1', kind: 'BucketAccess', field: 'status.accessGranted', is: true },
  ],
  access: ({ name }) => `with the endpoint and keys in the Secret ${name}-access`,
});
