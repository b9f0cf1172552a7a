import type { KubeObject } from '../../../cluster/index.ts';
import type { NodeCommand } from '../../../core/node-agent/protocol.ts';

/**
 * Builds the pod that runs one node agent command. It is named after the node, so that two cannot run there at once.
 */
export const nodeAgentPod = (node: string, image: string, command: NodeCommand): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    // Talos admits privileged pods in kube-system.
    ...{ name: `rackwright-node-agent.${node}`, namespace: 'kube-system' },
    labels: { 'app.kubernetes.io/name': 'rackwright-node-agent', 'app.kubernetes.io/managed-by': 'rackwright' },
  },
  spec: {
    // Bypasses the scheduler, so the pod also runs on a cordoned node.
    nodeName: node,
    restartPolicy: 'Never',
    automountServiceAccountToken: false,
    enableServiceLinks: false,
    tolerations: [{ operator: 'Exists' }],
    // Needed to see the host's mounts and to query DRBD.
    ...{ hostPID: true, hostNetwork: true },
    // Ends the pod even if the computer that started it is gone.
    activeDeadlineSeconds: command.do === 'arrange' ? 3 * 24 * 3600 : 1800,
    containers: [
      {
        ...{ name: 'agent', image, args: [JSON.stringify(command)] },
        securityContext: { privileged: true },
        volumeMounts: [{ name: 'dev', mountPath: '/dev' }],
      },
    ],
    volumes: [{ name: 'dev', hostPath: { path: '/dev' } }],
  },
});
