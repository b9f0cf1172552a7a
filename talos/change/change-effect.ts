import { type FieldSelector, managedSettingOf, touchesFields } from '../config/patches/managed-fields.ts';
import type { ConfigChange } from '../diff/diff-configs.ts';

/** What is required for a config change to take effect on a running machine. */
export interface ChangeEffect {
  readonly takes: 'apply' | 'reboot' | 'install';
  /** The reason, for display. Absent if applying the config is enough. */
  readonly because?: string;
}

/** Settings that are immutable after the install, because pods, Services and members depend on them. */
const immutableFields: readonly (FieldSelector & { readonly what: string })[] = [
  {
    document: 'main',
    paths: ['cluster.network.podSubnets', 'cluster.network.serviceSubnets', 'cluster.network.dnsDomain'],
    what: 'the Kubernetes network settings (set in the cluster section)',
  },
  { document: 'KubeNetworkConfig', paths: [''], what: 'the Kubernetes network settings (set in the cluster section)' },
  { document: 'main', paths: ['cluster.network.cni', 'cluster.proxy.disabled'], what: 'the CNI and kube-proxy mode' },
  { document: 'KubeFlannelCNIConfig', paths: ['kind'], what: 'the CNI and kube-proxy mode' },
  {
    document: 'main',
    paths: ['machine.systemDiskEncryption.state.provider', 'machine.systemDiskEncryption.ephemeral.provider'],
    what: 'whether the system partitions are encrypted',
  },
  { document: 'KubeProxyConfig', paths: ['enabled'], what: 'the CNI and kube-proxy mode' },
];

/**
 * Settings that Talos accepts immediately but that a service reads only at startup (see "Editing Machine Configuration"
 * in the Talos documentation). Talos up to 1.13 needs a reboot for more settings, and reports that itself.
 */
const rebootFields: readonly (FieldSelector & { readonly what: string; readonly unlessNew?: true })[] = [
  { document: 'main', paths: ['cluster.etcd'], what: 'etcd reads this setting only at startup' },
  { document: 'EtcdMemberConfig', paths: [''], what: 'etcd reads this setting only at startup' },
  {
    document: 'main',
    paths: ['machine.kernel'],
    what: 'a loaded kernel module is not reloaded',
    unlessNew: true,
  },
  {
    document: 'KernelModuleConfig',
    paths: [''],
    what: 'a loaded kernel module is not reloaded',
    unlessNew: true,
  },
  { document: 'main', paths: ['machine.files'], what: 'files are written at boot' },
  { document: 'main', paths: ['machine.env'], what: 'running services keep their environment' },
  { document: 'EnvironmentConfig', paths: [''], what: 'running services keep their environment' },
  { document: 'SecurityProfileConfig', paths: [''], what: 'workload isolation is set at boot' },
  {
    document: 'main',
    paths: ['machine.systemDiskEncryption'],
    what: 'encryption settings apply when the volume is mounted',
  },
  { document: 'VolumeConfig', paths: ['encryption'], what: 'encryption settings apply when the volume is mounted' },
];

const kernelArguments: FieldSelector = { document: 'main', paths: ['machine.install.extraKernelArgs'] };
const vipLink: FieldSelector = { document: 'Layer2VIPConfig', paths: ['link'] };

export function changeEffectOf(change: ConfigChange): ChangeEffect {
  // Removing an argument is allowed, so that it can be moved to the schematic.
  if (touchesFields(change, kernelArguments) && change.path.includes('[') && change.after !== undefined)
    return {
      takes: 'install',
      because: 'only the installer reads these kernel arguments; set them in the Talos schematic instead',
    };
  // The VIP follows the node's address to another link, such as a new VLAN or bond.
  if (touchesFields(change, vipLink) && change.before !== undefined && change.after !== undefined)
    return { takes: 'apply' };
  const immutable = managedSettingOf(change) ?? immutableFields.find((fields) => touchesFields(change, fields))?.what;
  if (immutable !== undefined) return { takes: 'install', because: `${immutable} cannot be changed after install` };
  const needsReboot = rebootFields.find(
    (fields) => touchesFields(change, fields) && !(fields.unlessNew === true && change.before === undefined),
  );
  return needsReboot === undefined ? { takes: 'apply' } : { takes: 'reboot', because: needsReboot.what };
}
