import type { KubeObject } from '../../kube/kube-object.ts';
import { agentLabel, agentName, rackwrightNamespace } from './names.ts';

const labels = Object.fromEntries([agentLabel]);
const controlPlane = 'node-role.kubernetes.io/control-plane';
const stateDirectory = '/var/lib/rackwright';
const fromField = (name: string, fieldPath: string) => ({ name, valueFrom: { fieldRef: { fieldPath } } });

/** The name of the Talos service account, and of the Secret in which Talos keeps its talosconfig. */
export const talosAccountName = `${agentName}-talos`;

/**
 * Runs on the host network and reaches Kubernetes through KubePrism, so it needs neither the pod network nor cluster
 * DNS. Its journal and backups are on the node, where they outlast a reboot.
 */
export const agentDeployment = (image: string, rack: string, replicas: number): KubeObject => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: agentName, namespace: rackwrightNamespace, labels },
  spec: {
    replicas,
    selector: { matchLabels: labels },
    strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } },
    template: {
      metadata: { labels },
      spec: {
        serviceAccountName: agentName,
        priorityClassName: 'system-cluster-critical',
        hostNetwork: true,
        dnsPolicy: 'Default',
        nodeSelector: { [controlPlane]: '' },
        tolerations: [
          { key: controlPlane, operator: 'Exists', effect: 'NoSchedule' },
          // It must start on a node that it has cordoned itself.
          { key: 'node.kubernetes.io/unschedulable', operator: 'Exists', effect: 'NoSchedule' },
          // It stays on a node that reboots, but is not scheduled there: a kubelet that is shutting down rejects each
          // new pod, and the ReplicaSet would create failed pods in a loop.
          ...['not-ready', 'unreachable'].map((key) => ({
            key: `node.kubernetes.io/${key}`,
            operator: 'Exists',
            effect: 'NoExecute',
          })),
        ],
        affinity: {
          podAntiAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: [
              { labelSelector: { matchLabels: labels }, topologyKey: 'kubernetes.io/hostname' },
            ],
          },
        },
        containers: [
          {
            name: 'agent',
            image,
            args: ['cluster-agent', 'run', rack, '--node', '$(NODE_NAME)', '--metrics', '$(NODE_IP):9464'],
            env: [
              fromField('NODE_NAME', 'spec.nodeName'),
              fromField('NODE_IP', 'status.hostIP'),
              { name: 'KUBERNETES_SERVICE_HOST', value: 'localhost' },
              { name: 'KUBERNETES_SERVICE_PORT', value: '7445' },
            ],
            envFrom: [{ secretRef: { name: agentName, optional: true } }],
            ports: [{ name: 'metrics', containerPort: 9464 }],
            // Stops the rollout of an image that does not start before it replaces the second replica.
            readinessProbe: { tcpSocket: { port: 'metrics' } },
            // No memory limit: the need grows with the rack, and a kill would interrupt an upgrade.
            resources: { requests: { cpu: '20m', memory: '256Mi' } },
            securityContext: {
              readOnlyRootFilesystem: true,
              allowPrivilegeEscalation: false,
              capabilities: { drop: ['ALL'] },
              seccompProfile: { type: 'RuntimeDefault' },
            },
            volumeMounts: [
              // Without subPath, so that the renewed certificate appears.
              { name: 'talosconfig', mountPath: '/var/run/secrets/talos.dev', readOnly: true },
              { name: 'state', mountPath: stateDirectory },
              { name: 'tmp', mountPath: '/tmp' },
            ],
          },
        ],
        volumes: [
          { name: 'talosconfig', secret: { secretName: talosAccountName } },
          { name: 'state', hostPath: { path: stateDirectory, type: 'DirectoryOrCreate' } },
          { name: 'tmp', emptyDir: {} },
        ],
      },
    },
  },
});
