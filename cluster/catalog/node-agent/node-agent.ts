import type { KubeObject } from '../../kube/kube-object.ts';
import type { Component } from '../component.ts';

export const nodeAgent: Component = {
  id: 'node-agent',
  title: 'Node agent',
  purpose: 'keeps the image of `nodeAgent` on every node, for the day on which its registry is down',
  note: 'Comes by itself where the rack file has `nodeAgent`.',
  objects: ({ agentImage }) => (agentImage === undefined ? [] : [keeper(agentImage)]),
  after: ['network'],
  images: [],
};

const name = 'rackwright-node-agent-image';
const labels = { 'app.kubernetes.io/name': name };

/** A kubelet never clears away the image of a container that runs. Rights are for the pods of orders alone. */
const keeper = (image: string): KubeObject => ({
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  metadata: { name, namespace: 'kube-system' },
  spec: {
    selector: { matchLabels: labels },
    updateStrategy: { rollingUpdate: { maxUnavailable: '25%' } },
    template: {
      metadata: { labels },
      spec: {
        automountServiceAccountToken: false,
        terminationGracePeriodSeconds: 1,
        tolerations: [{ operator: 'Exists', effect: 'NoSchedule' }],
        containers: [
          {
            ...{ name: 'image', image, command: ['node', '--eval', 'setInterval(() => {}, 2 ** 30)'] },
            resources: { requests: { cpu: '1m', memory: '16Mi' } },
            securityContext: {
              ...{
                runAsNonRoot: true,
                runAsUser: 65_534,
                readOnlyRootFilesystem: true,
                allowPrivilegeEscalation: false,
              },
              ...{ capabilities: { drop: ['ALL'] }, seccompProfile: { type: 'RuntimeDefault' } },
            },
          },
        ],
      },
    },
  },
});
