import type { KubeObject } from '../../kube/kube-object.ts';
import type { Component } from '../component.ts';

export const nodeAgent: Component = {
  id: 'node-agent',
  title: 'Node agent',
  purpose: 'keeps the `nodeAgent` image cached on every node in case its registry is down',
  note: 'Added automatically when the rack file sets `nodeAgent`.',
  objects: ({ agentImage }) => (agentImage === undefined ? [] : [imageCacheDaemonSet(agentImage)]),
  after: ['network'],
  images: [],
};

const name = 'rackwright-node-agent-image';
const labels = { 'app.kubernetes.io/name': name };

/**
 * An idle DaemonSet: the kubelet never garbage-collects the image of a running container. It is unprivileged; only the
 * pods that run commands have privileges.
 */
const imageCacheDaemonSet = (image: string): KubeObject => ({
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
