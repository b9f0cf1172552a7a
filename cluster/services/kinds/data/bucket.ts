import type { KubeObject } from '../../../kube/kube-object.ts';
import { inBlock } from '../../chart/template-text.ts';
import { defineService } from '../../service-kind.ts';

const objectClass = 'seaweedfs';

/**
 * The chart creates the Bucket itself. When the COSI controller creates one, it can overwrite the readiness of the
 * claim, which then never gets its keys. The name is unique across tenants.
 */
const bucketName = 'bucket-{{ print $.Release.Namespace "/" $.Release.Name | sha256sum | trunc 32 }}';

const runningClaim = '(lookup "objectstorage.k8s.io/v1alpha1" "BucketClaim" $.Release.Namespace $.Release.Name)';

/** Whether the claim already has a Bucket from the controller. It must keep that one. */
const isDynamic = `(and ${runningClaim} (not (dig "spec" "existingBucketName" "" ${runningClaim})))`;

const claimOf = (name: string, namespace: string, bound: object): KubeObject => ({
  apiVersion: 'objectstorage.k8s.io/v1alpha1',
  kind: 'BucketClaim',
  metadata: { name, namespace },
  spec: { bucketClassName: objectClass, protocols: ['s3'], ...bound },
});

export const bucket = defineService({
  id: 'bucket',
  purpose: 'S3 bucket',
  needs: ['objectstorage-controller', 'seaweedfs'],
  values: {},
  objects: ({ name, namespace }) => [
    inBlock(`if not ${isDynamic}`, {
      apiVersion: 'objectstorage.k8s.io/v1alpha1',
      kind: 'Bucket',
      metadata: { name: bucketName },
      spec: {
        driverName: 'seaweedfs.objectstorage.k8s.io',
        bucketClassName: objectClass,
        bucketClaim: { name, namespace },
        protocols: ['s3'],
        deletionPolicy: 'Delete',
      },
    }),
    inBlock(`if not ${isDynamic}`, claimOf(name, namespace, { existingBucketName: bucketName })),
    inBlock(`if ${isDynamic}`, claimOf(name, namespace, {})),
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
