import type { KubeObject } from '../../../cluster/index.ts';
import type { Order } from '../../../core/node-agent/protocol.ts';

/**
 * The pod in which the node agent carries out one order on a node. Its name is that of the node, so that there is never a second one.
 * Pure.
 */
export const agentPod = (node: string, image: string, order: Order): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    // Talos lets in privileged pods here.
    ...{ name: `rackwright-node-agent.${node}`, namespace: 'kube-system' },
    labels: { 'app.kubernetes.io/name': 'rackwright-node-agent', 'app.kubernetes.io/managed-by': 'rackwright' },
  },
  spec: {
    // Past the scheduler: to a node that is cordoned, too.
    nodeName: node,
    restartPolicy: 'Never',
    automountServiceAccountToken: false,
    enableServiceLinks: false,
    tolerations: [{ operator: 'Exists' }],
    // To say where a disk is mounted, and to hear DRBD.
    ...{ hostPID: true, hostNetwork: true },
    // Nobody is left to end it when this computer is gone.
    activeDeadlineSeconds: order.do === 'arrange' ? 3 * 24 * 3600 : 1800,
    containers: [
      {
        ...{ name: 'agent', image, args: [JSON.stringify(order)] },
        securityContext: { privileged: true },
        volumeMounts: [{ name: 'dev', mountPath: '/dev' }],
      },
    ],
    volumes: [{ name: 'dev', hostPath: { path: '/dev' } }],
  },
});
