import { stringify } from 'yaml';
import { installerImage, renderSecretsFile, type TalosSecrets } from '../../talos/index.ts';
import { configOracle, type OracleVersion } from './config-oracle.ts';
import { patchOracle, patchOracles } from './patch-oracle.ts';

export interface ForeignMachine {
  readonly name: string;
  readonly role: 'controlplane' | 'worker';
  readonly address: string;
  readonly link: string;
}

/** A cluster that is set up without Rackwright. */
export interface ForeignCluster {
  /** The release whose generator and patcher are used. */
  readonly release: OracleVersion;
  /** As for `talosctl gen config --talos-version`. */
  readonly contract: string;
  readonly style: keyof typeof styles;
  readonly kubernetes: string;
  readonly secrets: TalosSecrets;
  readonly vip: string;
  readonly gateway: string;
  readonly prefixLength: number;
  readonly machines: readonly ForeignMachine[];
}

/** Secrets in the patches, which must never be written in clear. */
export const foreignSecrets = {
  registry: 'hunter2',
  ups: 'correct horse',
  manifest: 'c3dvcmRmaXNo',
  tailnet: 'tskey-0a1b',
};

/** Generates and patches each machine's config with Talos' own code, and returns them in the order of the machines. */
export async function foreignConfigs(cluster: ForeignCluster): Promise<string[]> {
  const { release, contract, kubernetes, secrets, vip, machines, style } = cluster;
  const generate = { clusterName: 'home', endpoint: `https://${vip}:6443`, kubernetesVersion: kubernetes };
  const { generated } = await (await configOracle(release))({
    contract,
    secrets: renderSecretsFile(secrets),
    generate,
  });
  const patch = await patchOracle(patchOracles.find(({ minor }) => minor === release.contract)!);
  const { patches } = await patch({
    patches: machines.map((machine) => {
      const layout = { ...cluster, ...machine, minor: Number(contract.split('.')[1]) };
      const documents = [install(layout), ...styles[style](layout)];
      return {
        config: generated![machine.role],
        patches: documents.map((one) => stringify(one, { version: '1.1' })),
        ours: '',
      };
    }),
  });
  const error = patches.find((one) => one.error !== '')?.error;
  if (error !== undefined) throw new Error(`${style} patches do not fit contract ${contract}: ${error}`);
  return patches.map(({ patched }) => patched);
}

type Layout = ForeignCluster & ForeignMachine & { readonly minor: number };

const document = (kind: string, fields: object): object => ({ apiVersion: 'v1alpha1', kind, ...fields });
const onControlPlane = ({ role }: Layout, ...patches: object[]): object[] => (role === 'controlplane' ? patches : []);

function install({ minor, release }: Layout): object {
  const image = installerImage({ talos: { version: release.talos } });
  const provisioning = { diskSelector: { match: 'disk.dev_path == "/dev/nvme0n1"' } };
  return minor >= 14
    ? document('UnattendedInstallConfig', { installer: { image }, provisioning })
    : { machine: { install: { disk: '/dev/nvme0n1', image } } };
}

function legacyNetwork({ name, role, address, link, prefixLength, gateway, vip }: Layout): object {
  const routes = [{ network: '0.0.0.0/0', gateway }];
  const own = { interface: link, addresses: [`${address}/${prefixLength}`], routes, mtu: 1500, dhcp: false };
  const interfaces = [role === 'controlplane' ? { ...own, vip: { ip: vip } } : own];
  return { machine: { network: { hostname: name, interfaces } } };
}

function networkDocuments(layout: Layout): object[] {
  const { name, address, link, prefixLength, gateway, vip } = layout;
  return [
    document('HostnameConfig', { auto: 'off', hostname: name }),
    document('LinkConfig', {
      name: link,
      mtu: 1500,
      addresses: [{ address: `${address}/${prefixLength}` }],
      routes: [{ gateway }],
    }),
    ...onControlPlane(layout, document('Layer2VIPConfig', { name: vip, link })),
  ];
}

/** A home lab: static addresses, tuning, a registry login, extension services and an inline Secret. */
function talhelper(layout: Layout): object[] {
  const { minor, name, vip, gateway, role } = layout;
  const manifest = `apiVersion: v1\nkind: Secret\nmetadata: { name: bootstrap, namespace: default }\ndata: { value: ${foreignSecrets.manifest} }\n`;
  const labels = {
    'topology.kubernetes.io/zone': role === 'worker' ? 'attic' : `shelf-${name}`,
    'example.com/tier': '1',
  };
  const config = { maxPods: 200, serializeImagePulls: false };
  return [
    ...(minor >= 12 ? networkDocuments(layout) : [legacyNetwork(layout)]),
    {
      machine: {
        certSANs: [vip, '127.0.0.1'],
        sysctls: { 'fs.inotify.max_user_watches': '1048576', 'net.core.rmem_max': '7500000' },
        time: { servers: [gateway] },
        registries: { config: { 'ghcr.io': { auth: { username: 'robot', password: foreignSecrets.registry } } } },
        udev: { rules: ['SUBSYSTEM=="drm", GROUP="44", MODE="0660", ENV{SEAT}="${SEAT}"'] },
        logging: {
          destinations: [
            { endpoint: 'udp://127.0.0.1:12345/', format: 'json_lines', extraTags: { from: '${HOSTNAME}' } },
          ],
        },
      },
    },
    ...(minor >= 14
      ? [document('KubeNodeConfig', { labels }), document('KubeletConfig', { config })]
      : [{ machine: { nodeLabels: labels, kubelet: { extraConfig: config } } }]),
    document('ExtensionServiceConfig', {
      name: 'nut-client',
      configFiles: [
        {
          mountPath: '/usr/local/etc/nut/upsmon.conf',
          content: `MONITOR ups@nas 1 talos "${foreignSecrets.ups}" secondary\n`,
        },
      ],
    }),
    document('ExtensionServiceConfig', {
      name: 'tailscale',
      environment: [`TS_AUTHKEY=${foreignSecrets.tailnet}-${name}`],
    }),
    ...onControlPlane(layout, {
      cluster: {
        inlineManifests: [{ name: 'bootstrap', contents: manifest }],
        etcd: { extraArgs: { 'listen-metrics-urls': 'http://0.0.0.0:2381' } },
        ...(minor < 14 && {
          allowSchedulingOnControlPlanes: true,
          apiServer: { certSANs: ['kube.example.com'], admissionControl: { $patch: 'delete' } },
          scheduler: { extraArgs: { 'bind-address': '0.0.0.0' } },
        }),
      },
    }),
  ];
}

/** A storage cluster with its own CNI and DNS domain. It keeps the legacy interfaces in every layout. */
function cozystack(layout: Layout): object[] {
  const { minor, name, address, prefixLength, gateway } = layout;
  const subnets = [`${address.replace(/\d+$/, '0')}/${Math.max(prefixLength, 24)}`];
  const network = { dnsDomain: 'cozy.local', podSubnets: ['10.244.0.0/16'], serviceSubnets: ['10.96.0.0/16'] };
  const content = '[plugins."io.containerd.cri.v1.runtime"]\n  device_ownership_from_security_context = true\n';
  const without = (kind: string, fields: object = {}) => document(kind, { ...fields, $patch: 'delete' });
  return [
    ...(minor >= 12 ? [without('HostnameConfig')] : []),
    legacyNetwork({ ...layout, name: `${name}.cozy.example.com` }),
    {
      machine: {
        kernel: {
          modules: [
            { name: 'openvswitch' },
            { name: 'drbd', parameters: ['usermode_helper=disabled'] },
            { name: 'zfs' },
          ],
        },
        registries: { mirrors: { 'docker.io': { endpoints: ['https://mirror.example.com'] } } },
        files: [{ path: '/etc/cri/conf.d/20-customization.part', op: 'create', content, permissions: 0o644 }],
      },
    },
    ...(minor >= 14
      ? [
          document('KubeNodeConfig', { nodeIP: { validSubnets: subnets } }),
          document('KubeNetworkConfig', network),
          document('ResolverConfig', { nameservers: [{ address: gateway }] }),
          without('DiscoveryServiceConfig', { name: 'default' }),
          ...onControlPlane(layout, without('KubeFlannelCNIConfig'), without('KubeProxyConfig')),
        ]
      : [
          {
            machine: {
              network: { nameservers: [gateway] },
              kubelet: { nodeIP: { validSubnets: subnets }, extraConfig: { maxPods: 512 } },
            },
            cluster: { network: { ...network, cni: { name: 'none' } }, discovery: { $patch: 'delete' } },
          },
          ...onControlPlane(layout, { cluster: { allowSchedulingOnControlPlanes: true, proxy: { disabled: true } } }),
        ]),
    ...onControlPlane(layout, { cluster: { etcd: { advertisedSubnets: subnets } } }),
  ];
}

/** `talosctl` is the generator's output as it is: DHCP, generated hostnames and no VIP. */
const styles = { talosctl: (): object[] => [], talhelper, cozystack };

export const foreignStyles = Object.keys(styles) as ForeignCluster['style'][];
