import type { KubeObject } from '../../kube/kube-object.ts';
import { selfSigned } from '../cert-manager/cert-manager.ts';

const name = 'linstor-internal-ca';
const tenYears = '87600h';

/** A CA that only the LINSTOR controller and its satellites trust. */
export const internalCa = (namespace: string): readonly KubeObject[] => [
  {
    apiVersion: 'cert-manager.io/v1',
    kind: 'Certificate',
    metadata: { name, namespace },
    spec: {
      isCA: true,
      commonName: name,
      secretName: name,
      duration: tenYears,
      privateKey: { rotationPolicy: 'Never' },
      issuerRef: selfSigned,
    },
  },
  {
    apiVersion: 'cert-manager.io/v1',
    kind: 'Issuer',
    metadata: { name, namespace },
    spec: { ca: { secretName: name } },
  },
];

/** Turns on mutual TLS in a LinstorCluster or LinstorSatelliteConfiguration. */
export const withInternalTls = (object: KubeObject): KubeObject => ({
  ...object,
  spec: {
    ...(object['spec'] as object),
    internalTLS: { certManager: { kind: 'Issuer', name } },
    // LINSTOR reads its certificate only at startup, so one that expired after the default 90 days would stay in use.
    patches: [
      {
        target: { kind: 'Certificate' },
        patch: JSON.stringify([{ op: 'add', path: '/spec/duration', value: tenYears }]),
      },
    ],
  },
});
