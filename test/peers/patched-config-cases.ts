import type { exampleSpec } from '../../talos/testing/example-request.ts';

/** Patches of the kinds that clusters made with talosctl have. The last ones are mistakes. */
export const stockPatches: readonly string[] = [
  'cluster: {etcd: {advertisedSubnets: [10.0.0.0/24], extraArgs: {listen-metrics-urls: "http://0.0.0.0:2381"}}}',
  'machine: {time: {servers: [ntp.example]}}',
  'machine: {time: {disabled: true}}',
  'machine: {network: {nameservers: [10.0.0.53], disableSearchDomain: true}}',
  'machine: {network: {kubespan: {enabled: true}}}',
  'machine: {network: {interfaces: [{deviceSelector: {driver: igb}, dhcp: true, mtu: 9000}]}}',
  'machine: {nodeLabels: {node.kubernetes.io/exclude-from-external-load-balancers: {$patch: delete}}}',
  'machine: {nodeLabels: {tier: gold}, nodeTaints: {gpu: "true:NoSchedule"}}',
  'machine: {kubelet: {extraConfig: {maxPods: 180}, nodeIP: {validSubnets: [10.0.0.0/24]}}}',
  'machine: {sysctls: {vm.nr_hugepages: "1024"}, kernel: {modules: [{name: nbd}]}}',
  'machine: {install: {wipe: true}}',
  'machine: {install: {extraKernelArgs: [quiet]}}',
  'machine: {features: {hostDNS: {enabled: true, forwardKubeDNSToHost: false}}}',
  'machine: {registries: {mirrors: {docker.io: {endpoints: ["https://mirror.example"]}}}}',
  'machine: {logging: {destinations: [{endpoint: "udp://10.0.0.2:514", format: json_lines}]}}',
  'machine: {systemDiskEncryption: {ephemeral: {provider: luks2, keys: [{slot: 0, nodeID: {}}]}}}',
  'cluster: {apiServer: {admissionControl: {$patch: delete}}}',
  'cluster: {allowSchedulingOnControlPlanes: true, coreDNS: {disabled: true}}',
  'cluster: {network: {cni: {name: none}}, proxy: {disabled: true}}',
  'cluster: {proxy: {mode: ipvs}, scheduler: {extraArgs: {bind-address: 0.0.0.0}}}',
  'cluster: {discovery: {registries: {kubernetes: {disabled: false}, service: {disabled: true}}}}',
  '{apiVersion: v1alpha1, kind: KubeletConfig, config: {maxPods: 180}}',
  '{apiVersion: v1alpha1, kind: KubeNodeConfig, taints: {node-role.kubernetes.io/control-plane: {$patch: delete}}}',
  '{apiVersion: v1alpha1, kind: TimeSyncConfig, ptp: {devices: [/dev/ptp0]}}',
  '- {op: remove, path: /machine/nodeLabels/node.kubernetes.io~1exclude-from-external-load-balancers}',
  'machine: {kubelet: {extraConfig: {port: 1}}}',
  'machine: {network: {interfaces: [{interface: eth5, addresses: [10.1.0.300/24]}]}}',
  'machine: {network: {interfaces: [{dhcp: true}]}}',
  'machine: {systemDiskEncryption: {state: {provider: luks2, keys: [{slot: 0}]}}}',
].map((patch) => `${patch}\n`);

/** Lists the variants of a document that have one value removed, or replaced by one that is likely to be wrong. */
export function mistakesIn(document: object): object[] {
  const variants = (value: unknown): unknown[] => {
    if (Array.isArray(value))
      return value.flatMap((item, at) => variants(item).map((other) => (value as unknown[]).with(at, other)));
    if (typeof value === 'string') return ['not valid!'];
    if (typeof value !== 'object' || value === null) return typeof value === 'number' ? [0] : [];
    return Object.entries(value).flatMap(([key, inner]) =>
      value === document && (key === 'kind' || key === 'apiVersion')
        ? []
        : [undefined, ...variants(inner)].map((other) => ({ ...value, [key]: other })),
    );
  };
  return variants(document) as object[];
}

const members = [{ driver: 'igb' }];

/** Rack files that use the keys for networks and encryption. */
export const siteLayouts: readonly NonNullable<Parameters<typeof exampleSpec>[0]>[] = [
  {
    network: { vip: undefined, endpoint: 'https://api.lab.example:6443', domain: 'lab.example' },
    cluster: { kubeProxy: true },
  },
  { network: { endpoint: 'https://[2001:db8::1]:443', gateway: '192.0.2.1', nameservers: ['2001:db8::53'] } },
  {
    network: { subnet: '10.1.0.0/24', gateway: '10.1.0.1', subnets: [{ subnet: '10.0.0.0/24', gateway: '10.0.0.1' }] },
  },
  {
    network: { gateway: '10.0.0.1', gateway6: 'fe80::1' },
    cluster: { podSubnet6: 'fd00:1::/56', serviceSubnet6: 'fd00:2::/112' },
    rack: {
      machines: [
        {
          name: 'a',
          role: 'controlplane',
          mac: '525400000001',
          address: '10.0.0.11',
          address6: '2001:db8::11/64',
          disk: { serial: 'A' },
        },
      ],
    },
  },
  { machine: { network: { bridge: { name: 'br0', stp: true }, vlans: [{ id: 30, bridge: { name: 'br30' } }] } } },
  {
    machine: {
      network: {
        bond: { mode: '802.3ad', members },
        bonds: [{ name: 'bond1', mode: 'active-backup', members, dhcp: true }],
      },
    },
  },
  {
    machine: { talos: { schematic: {}, secureBoot: true }, encryption: { tpm: true, kms: 'https://kms.example:4050' } },
  },
];
