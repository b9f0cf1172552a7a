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

/** Else it takes the first file that is there: on a new node that of Kube-OVN, whose pods no policy holds. */
const behindCilium = { multusMasterCNI: '05-cilium.conflist' };

/** Every new pod gets its network through Multus: as its project ships it, none would. */
export const patches = ({ has }: PlatformFacts): readonly ManifestPatch[] => [
  // Where Talos has the network namespaces of pods.
  patch('DaemonSet', {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name: 'kube-multus-ds' },
    spec: { template: { spec: { volumes: [{ name: 'host-run-netns', hostPath: { path: '/var/run/netns/' } }] } } },
  }),
  // Within its own limit of 50Mi it is killed when many pods start at once.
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
