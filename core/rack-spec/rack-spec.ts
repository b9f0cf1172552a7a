import { z } from 'zod';
import { airGapSettings } from './keys/air-gap.ts';
import { backupSettings } from './keys/backups.ts';
import { bootSettings, type MachineBoot } from './keys/boot.ts';
import { clusterAgentSettings } from './keys/cluster-agent.ts';
import { type ConfigPatchSpec, layeredPatches } from './keys/config-patch.ts';
import type { DiskMatch, DiskSelector } from './keys/disk-selector.ts';
import { egress } from './keys/egress.ts';
import { type Encryption } from './keys/encryption.ts';
import { fluxSource } from './keys/flux-source.ts';
import { agentSettings, alertSettings, hook } from './keys/hooks.ts';
import { type FailureDomain, type MachineEntry, machineClass, machineEntry, type Role } from './keys/machine-entry.ts';
import type { MachineNetwork } from './keys/machine-network.ts';
import { platformSettings } from './keys/platform.ts';
import { registries } from './keys/registries.ts';
import { dnsLabel, dnsName, imageReference, ipAddress, ipv4, ipv6, ipv6Prefix, subnet } from './keys/scalars.ts';
import { sharedSecretsSettings } from './keys/shared-secrets.ts';
import { storageSettings } from './keys/storage.ts';
import { talosSettings } from './keys/talos-settings.ts';
import type { PoolSpec } from './pools-of.ts';

export { minorOf, supportedTalosMinors } from './supported-versions.ts';

const routedSubnet = z.strictObject({
  subnet: subnet.describe('Subnet, such as 10.0.1.0/24. DHCP relays in it are answered.'),
  gateway: ipv4.describe('Default gateway of its machines.'),
  gateway6: ipv6.optional().describe('IPv6 default gateway of its machines.'),
});

const endpoint = z
  .string()
  .refine((text) => /^https:\/\/([a-z0-9.-]+|\[[0-9a-f:]+\]):[1-9]\d*$/.test(text) && URL.canParse(text), {
    error: 'must be an https URL with a port and no path, such as https://api.example.com:6443',
  });

/** The per-key schema of the rack file. Cross-field validation is in check-rack-spec.ts. */
export const rackShape = z.strictObject({
  apiVersion: z.literal('rackwright.dev/v1alpha1'),
  kind: z.literal('Rack'),
  name: dnsLabel.describe('Cluster name. You type it to confirm operations that destroy data.'),
  talos: talosSettings.describe('Talos version and image to install.'),
  kubernetes: z
    .strictObject({
      version: z
        .string()
        .regex(/^v\d+\.\d+\.\d+$/, { error: 'must be a release such as v1.34.1' })
        .describe('Kubernetes version. It must be supported by the Talos version.'),
    })
    .describe('Kubernetes settings.'),
  network: z
    .strictObject({
      interface: z
        .string()
        .min(1)
        .optional()
        .describe('Network interface on this host to serve network boots on. Required with boot.'),
      subnet: subnet.describe('Subnet of the machines, and of this host. List further ones under subnets.'),
      gateway: ipv4.optional().describe('Default gateway. Omit for an isolated network.'),
      gateway6: ipv6.optional().describe('IPv6 default gateway, for machines that have address6.'),
      subnets: z
        .array(routedSubnet)
        .optional()
        .describe('Further subnets behind routers. A machine is in the one that holds its address.'),
      domain: dnsName.optional().describe('Domain of the hostnames. Node names stay unqualified.'),
      nameservers: z.array(ipAddress).default([]).describe('DNS servers.'),
      timeServers: z.array(z.string().min(1)).default([]).describe('NTP servers.'),
      vip: ipv4.optional().describe('Control plane VIP. Without endpoint, it is the address of the Kubernetes API.'),
      endpoint: endpoint
        .optional()
        .describe('URL of the Kubernetes API: a DNS name or a load balancer, with or without a VIP.'),
      trustedBecause: z
        .string()
        .trim()
        .min(1, { error: 'must say why no untrusted host can be on this network' })
        .optional()
        .describe(
          'Declares that no untrusted host can be on this network, and why. --yes then sends cluster secrets to control planes without a certificate comparison.',
        ),
    })
    .describe('Network settings shared by all machines.'),
  boot: bootSettings
    .prefault({})
    .describe('Network boot and DHCP settings. If omitted, you boot new machines into maintenance mode yourself.'),
  cluster: z
    .strictObject({
      /** With `none`, Flux installs the CNI and nodes are NotReady until then. */
      cni: z
        .enum(['none', 'flannel'])
        .default('none')
        .describe('CNI. With none, Flux installs it, and kube-proxy is off unless kubeProxy is true.'),
      kubeProxy: z
        .boolean()
        .optional()
        .describe('Run kube-proxy. By default it runs with flannel, and not with cni: none.'),
      podSubnet: subnet.default('10.244.0.0/16').describe('Pod CIDR.'),
      serviceSubnet: subnet.default('10.96.0.0/16').describe('Service CIDR.'),
      podSubnet6: ipv6Prefix.optional().describe('IPv6 pod CIDR of a dual-stack cluster: /48 to /64.'),
      serviceSubnet6: ipv6Prefix.optional().describe('IPv6 Service CIDR of a dual-stack cluster: /108 to /124.'),
      dnsDomain: z.string().min(1).default('cluster.local').describe('Cluster DNS domain.'),
      scheduleOnControlPlanes: z.boolean().default(true).describe('Whether control planes run workloads.'),
      kubeletSubnets: z
        .array(subnet)
        .min(1)
        .optional()
        .describe('Subnets that kubelets pick the node IP from. Defaults to the subnet of each machine.'),
      etcdSubnets: z
        .array(subnet)
        .min(1)
        .optional()
        .describe('Subnets for etcd peer traffic. Defaults to the subnet of each machine.'),
    })
    .prefault({})
    .describe('Kubernetes networks and scheduling.'),
  registries: registries.optional().describe('Image registry mirrors, logins and CAs.'),
  egress: egress.optional().describe('Proxy and extra CAs for Talos and Flux.'),
  airGap: airGapSettings
    .optional()
    .describe('For a site with no uplink: images, charts and time come from a bundle and from the control planes.'),
  configBase: z
    .enum(['standard', 'minimal'])
    .optional()
    .describe(
      'What patches are applied to. standard, the default: a complete generated config. minimal, written by adopt: only secrets, names, images and addresses.',
    ),
  patches: layeredPatches.optional().describe('Machine config patches, for all machines or by role.'),
  variablesFile: z
    .string()
    .min(1)
    .optional()
    .describe(
      'YAML file, usually encrypted with sops or age, with values for ${NAME} in patches. The environment takes precedence.',
    ),
  classes: z.record(dnsLabel, machineClass).optional().describe('Named sets of settings shared by several machines.'),
  machines: z.array(machineEntry).default([]).describe('Individually listed machines.'),
  flux: z
    .strictObject({
      manifest: z
        .string()
        .min(1)
        .describe(
          'Flux release manifest (install.yaml), or the Cozystack manifest for the cozystack profile, relative to the rack file.',
        ),
      secretsFile: z
        .string()
        .min(1)
        .optional()
        .describe(
          'File of Secret manifests that `up` applies with Flux, such as the credentials of a private source. Keep it out of git.',
        ),
      source: fluxSource
        .optional()
        .describe(
          'Source that Flux reconciles the remaining layers from. If omitted, `up` installs the platform once.',
        ),
    })
    .optional()
    .describe(
      'Flux settings. Flux takes over once the cluster is healthy. If omitted, nothing is installed on Kubernetes.',
    ),
  hooks: z.array(hook).optional().describe('Programs or URLs to call before or after machines are changed.'),
  alerts: alertSettings.optional().describe('Alerts to silence while machines are changed.'),
  agent: agentSettings.optional().describe('Notifications sent by rackwright agent.'),
  clusterAgent: clusterAgentSettings
    .optional()
    .describe('The agent that runs in the cluster and upgrades it from git.'),
  secrets: sharedSecretsSettings.optional().describe('Who can decrypt the cluster secrets, and where they are stored.'),
  backups: backupSettings.optional().describe('etcd backup schedule, destination and retention.'),
  platform: platformSettings
    .optional()
    .describe('Layers above Kubernetes. If omitted, Flux installs only what the source contains.'),
  storage: storageSettings
    .optional()
    .describe('Storage driver and replication settings for the pools of the machines.'),
  nodeAgent: imageReference
    .optional()
    .describe('Node agent image in your own registry. The `storage` commands run it on the machines.'),
});

/** The rack file as written, before class resolution. */
export type RackFileSpec = z.output<typeof rackShape>;

/** A machine with its class merged in. The first five keys are enough for a simple rack. */
export interface MachineSpec {
  readonly name: string;
  readonly role: Role;
  /** At least one of `uuid` and `mac` is required to identify the machine. */
  readonly uuid?: string | undefined;
  readonly mac?: MachineEntry['mac'];
  readonly fingerprint?: string | undefined;
  /** Its address after the install. */
  readonly address: string;
  readonly address6?: string | undefined;
  readonly domain?: string | undefined;
  /** Set only if its image differs from the rack's; use `talosOf`. */
  readonly talos?: MachineEntry['talos'];
  readonly architecture?: MachineEntry['architecture'];
  readonly encryption?: Encryption | undefined;
  /** The install disk; never one of its storage disks. */
  readonly disk: DiskSelector;
  readonly class?: string | undefined;
  /** The machine was selected by its class and is not listed in the rack file. */
  readonly isChosen?: true;
  /** It was unreachable when the cluster was adopted, so its own settings are not in the rack file. */
  readonly unread?: true | undefined;
  /** The disks of all its pools. */
  readonly storage?: readonly DiskMatch[] | undefined;
  /** Set only if the rack file declares pools explicitly; use `poolsOf`. */
  readonly pools?: readonly PoolSpec[] | undefined;
  readonly network?: MachineNetwork | undefined;
  readonly failureDomain?: FailureDomain | undefined;
  /** Rack unit, counted from the floor. */
  readonly unit?: number | undefined;
  readonly boot?: MachineBoot | undefined;
  /** The machine's own documents only, as with `patches`. */
  readonly maintenanceConfig?: readonly ConfigPatchSpec[] | undefined;
  readonly bmc?: MachineEntry['bmc'];
  /** Power control without a BMC. */
  readonly power?: MachineEntry['power'];
  /** The machine's own patches only. Class patches stay on the class. */
  readonly patches?: readonly ConfigPatchSpec[] | undefined;
}

/** The rack file with classes merged into the machines. */
export interface RackSpec extends Omit<RackFileSpec, 'machines'> {
  readonly machines: readonly MachineSpec[];
  /** With `clusterAgent`: the rack file as the spec of a Rack resource; see rack/file/desired-state.ts. */
  readonly desiredState?: Readonly<Record<string, unknown>>;
}

export type FluxSource = NonNullable<NonNullable<RackSpec['flux']>['source']>;
export type { ConfigPatchSpec } from './keys/config-patch.ts';
export type { DiskMatch, DiskSelector } from './keys/disk-selector.ts';
export type { ClassSpec } from './keys/machine-entry.ts';
export type { BondSpec, LinkSelector, MachineNetwork } from './keys/machine-network.ts';
