import type { ManifestPatch } from '../component.ts';
import type { PlatformFacts } from '../platform-facts.ts';

const patch = (kind: string, content: object): ManifestPatch => ({ target: { kind }, patch: JSON.stringify(content) });

const settings = {
  chrootDir: '/hostroot',
  cniConfigDir: '/host/etc/cni/net.d',
  cniVersion: '0.3.1',
  logLevel: 'verbose',
  logToStderr: true,
  multusAutoconfigDir: '/host/etc/cni/net.d',
  multusConfigFile: 'auto',
  socketDir: '/host/run/multus/',
};

/**
 * Otherwise Multus picks the first CNI config. On a new node that is Kube-OVN's, whose pods bypass network policies.
 */
const behindCilium = { multusMasterCNI: '05-cilium.conflist' };

/** Patches for Talos. Every new pod gets its network through Multus, and the upstream manifest would break that. */
export const patches = ({ has }: PlatformFacts): readonly ManifestPatch[] => [
  // The path of pod network namespaces on Talos.
  patch('DaemonSet', {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name: 'kube-multus-ds' },
    spec: { template: { spec: { volumes: [{ name: 'host-run-netns', hostPath: { path: '/var/run/netns/' } }] } } },
  }),
  // With the upstream limit of 50Mi it is OOM-killed when many pods start at once.
  patch('DaemonSet', [
    {
      op: 'add',
      path: '/spec/template/spec/containers/0/resources',
      value: { requests: { cpu: '100m', memory: '100Mi' } },
    },
  ]),
  patch('ConfigMap', {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'multus-daemon-config' },
    data: { 'daemon-config.json': JSON.stringify({ ...settings, ...(has('cilium') && behindCilium) }) },
  }),
];
