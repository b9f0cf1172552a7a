import { selfSigned } from '../../../catalog/cert-manager/cert-manager.ts';
import type { KubeObject } from '../../../kube/kube-object.ts';
import { unquoted } from '../../chart/template-text.ts';
import { onePodPerNode, podResources } from '../../pod-resources.ts';
import type { ServiceChart, ServiceInstance } from '../../service-kind.ts';
import { quorumReplicaCountRule, storageClassRule } from '../../values/value-rule.ts';

const etcd = { apiVersion: 'etcd-operator.cozystack.io/v1alpha2', kind: 'EtcdCluster' };

const version = '3.6.11';

export const clusterEtcd: ServiceChart<'members' | 'volumes'> = {
  id: 'etcd',
  purpose: 'etcd for a tenant Kubernetes cluster',
  values: { members: quorumReplicaCountRule, volumes: storageClassRule('members') },
  objects: etcdObjects,
  ready: [{ ...etcd, condition: 'Available' }],
  images: [`quay.io/coreos/etcd:v${version}`],
};

/** An etcd that accepts only client certificates from its own CA. */
function etcdObjects({ name, namespace, values }: ServiceInstance<'members' | 'volumes'>): readonly KubeObject[] {
  const authority = caNameOf(name);
  const issuer = { name: authority, kind: 'Issuer' };
  return [
    {
      apiVersion: 'cert-manager.io/v1',
      kind: 'Certificate',
      metadata: { name: authority, namespace },
      spec: {
        isCA: true,
        commonName: authority,
        secretName: authority,
        duration: '87600h',
        // Rotating the CA key would invalidate all existing certificates.
        privateKey: { rotationPolicy: 'Never' },
        issuerRef: selfSigned,
      },
    },
    {
      apiVersion: 'cert-manager.io/v1',
      kind: 'Issuer',
      metadata: { name: authority, namespace },
      spec: { ca: { secretName: authority } },
    },
    {
      ...etcd,
      metadata: { name, namespace },
      spec: {
        version,
        replicas: unquoted(values.members),
        storage: { size: '4Gi', storageClassName: values.volumes },
        resources: podResources({ cpu: '100m', memory: '512Mi' }),
        affinity: onePodPerNode({ 'etcd-operator.cozystack.io/cluster': name }),
        tls: {
          client: { certManager: { serverIssuerRef: issuer, operatorClientIssuerRef: issuer } },
          peer: { certManager: { issuerRef: issuer } },
        },
      },
    },
  ];
}

/** The Kamaji DataStore for that etcd. Kamaji rejects it until all referenced Secrets exist. */
export function dataStoreFor(name: string, etcdName: string, namespace: string): KubeObject {
  const pairIn = (secret: string) => {
    const partOf = (keyPath: string) => ({ secretReference: { name: secret, namespace, keyPath } });
    return { certificate: partOf('tls.crt'), privateKey: partOf('tls.key') };
  };
  return {
    apiVersion: 'kamaji.clastix.io/v1alpha1',
    kind: 'DataStore',
    metadata: { name },
    spec: {
      driver: 'etcd',
      endpoints: [`${etcdName}-client.${namespace}.svc:2379`],
      tlsConfig: {
        certificateAuthority: pairIn(caNameOf(etcdName)),
        clientCertificate: pairIn(`${etcdName}-operator-client-tls`),
      },
    },
  };
}

const caNameOf = (name: string) => `${name}-authority`;
