import type { KubeObject } from '../../cluster/index.ts';

/** A PersistentVolume that is bound to the PVC `shop/CLAIM` and accessible only from this node. */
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
