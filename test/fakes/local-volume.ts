import type { KubeObject } from '../../cluster/index.ts';

/** The volume of the claim `shop/CLAIM`, as Kubernetes has one that only this node reaches. */
export const localVolume = (claim: string, node: string, driver = 'local.csi.openebs.io'): KubeObject => ({
  ...{ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: `pvc-${claim}` } },
  spec: {
    csi: { driver },
    claimRef: { namespace: 'shop', name: claim },
    nodeAffinity: {
      required: {
        nodeSelectorTerms: [{ matchExpressions: [{ key: 'openebs.io/nodename', operator: 'In', values: [node] }] }],
      },
    },
  },
  status: { phase: 'Bound' },
});
