import { z } from 'zod';
import type { ResourceKind } from './cosi-resource.ts';

/**
 * A resource type that Rackwright reads, with the fields that it uses, named as in Talos 1.11 to 1.15. A missing or
 * mistyped field is treated as absent, so that an unusual machine is still shown. `since` is set if older versions lack
 * the type. `sensitive` resources need os:admin; the others can be read by any client in maintenance mode.
 */
export interface TypedKind<Spec extends z.ZodType = z.ZodType> extends ResourceKind {
  readonly spec: Spec;
  readonly since?: '1.14' | '1.15';
  /** The version since which it is sensitive, or `true` for all supported versions. */
  readonly sensitive?: true | '1.12' | '1.15';
}

const text = z.string().min(1).optional().catch(undefined);
const flag = z.boolean().catch(false);
const optionalFlag = z.boolean().optional().catch(undefined);
const count = z.int().nonnegative().catch(0);
const texts = z.array(z.string()).catch([]);
const labels = z.record(z.string(), z.string()).catch({});

const exactText = z
  .string()
  .optional()
  .transform((value) => value || undefined);
const exactFlag = z.boolean().default(false);

const kind = <Spec extends z.ZodType>(
  namespace: string,
  type: string,
  spec: Spec,
  more: Pick<TypedKind, 'since' | 'sensitive'> = {},
): TypedKind<Spec> => ({ namespace, type: `${type}.talos.dev`, spec, ...more });
const since114 = { since: '1.14' } as const;
const secret = { sensitive: true } as const;

/** The API server port of a control plane member. */
const controlPlane = z
  .object({ port: z.int().optional().catch(undefined) })
  .optional()
  .catch(undefined);

/** The state of a pod's container, for the reason why it is waiting. */
const containerState = z
  .looseObject({ waiting: z.looseObject({ reason: text, message: text }).optional().catch(undefined) })
  .optional()
  .catch(undefined);

export const resourceKinds = {
  systemInformations: kind(
    'hardware',
    'SystemInformations.hardware',
    z.object({ manufacturer: text, productName: text, version: text, serialnumber: text, uuid: text, skuNumber: text }),
  ),
  processors: kind(
    'hardware',
    'Processors.hardware',
    z.object({
      socket: text,
      manufacturer: text,
      productName: text,
      coreCount: count,
      coreEnabled: count,
      threadCount: count,
      maxSpeedMhz: count,
    }),
  ),
  /** An empty slot has `sizeMiB` 0. */
  memoryModules: kind(
    'hardware',
    'MemoryModules.hardware',
    z.object({
      sizeMiB: count,
      deviceLocator: text,
      speed: count,
      manufacturer: text,
      serialNumber: text,
      productName: text,
    }),
  ),
  pciDevices: kind(
    'hardware',
    'PCIDevices.hardware',
    z.object({
      class: text,
      subclass: text,
      vendor: text,
      product: text,
      class_id: text,
      vendor_id: text,
      product_id: text,
      driver: text,
    }),
  ),
  /**
   * Parsed strictly, unlike the others: dropping an unreadable serial could make an ambiguous disk selector look
   * unique.
   */
  disks: kind(
    'runtime',
    'Disks.block',
    z.object({
      dev_path: exactText,
      size: z.int().nonnegative().default(0),
      readonly: exactFlag,
      cdrom: exactFlag,
      model: exactText,
      serial: exactText,
      wwid: exactText,
      transport: exactText,
      rotational: exactFlag,
      symlinks: texts,
      secondary_disks: texts,
    }),
  ),
  blockDevices: kind(
    'runtime',
    'BlockDevices.block',
    z.object({ type: text, major: count, minor: count, partitionNumber: count, parent: text, secondaries: texts }),
  ),
  /** `name` is parsed strictly, so that a malformed value does not look like a blank disk. */
  discoveredVolumes: kind(
    'runtime',
    'DiscoveredVolumes.block',
    z.object({
      type: text,
      name: z.string().default(''),
      size: count,
      label: text,
      uuid: text,
      parent: text,
      partition_uuid: text,
      partition_label: text,
      partition_type: text,
      partition_index: z.int().optional().catch(undefined),
      /** Since v1.12. */
      offset: z.int().nonnegative().optional().catch(undefined),
    }),
  ),
  /** Absent if Talos is not installed. Parsed strictly, so that an unreadable resource does not look absent. */
  systemDisks: kind('runtime', 'SystemDisks.block', z.object({ diskID: z.string().min(1), devPath: text })),
  volumeStatuses: kind(
    'runtime',
    'VolumeStatuses.block',
    z.object({
      phase: text,
      type: text,
      location: text,
      mountLocation: text,
      parentLocation: text,
      uuid: text,
      partitionUUID: text,
      size: count,
      errorMessage: text,
    }),
  ),
  mountStatuses: kind(
    'runtime',
    'MountStatuses.block',
    z.object({ source: text, target: text, filesystem: text, readOnly: flag }),
  ),
  lvmPhysicalVolumes: kind(
    'storage',
    'LVMPhysicalVolumeStatuses.storage',
    z.object({ device: z.string(), vgName: z.string() }),
    since114,
  ),
  /** The values are columns of `lvs`. `deviceOpen` is `open`, `unknown` or empty. */
  lvmLogicalVolumes: kind(
    'storage',
    'LVMLogicalVolumeStatuses.storage',
    z.object({
      name: z.string(),
      vgName: z.string(),
      role: z.string(),
      deviceOpen: z.string(),
      dmPath: z.string(),
      kernelMinor: z.string(),
    }),
    since114,
  ),
  linkStatuses: kind(
    'network',
    'LinkStatuses.net',
    z.object({
      type: text,
      kind: z.string().catch(''),
      index: count,
      masterIndex: count,
      bondMaster: z.object({ mode: text }).optional().catch(undefined),
      alias: text,
      altNames: texts,
      hardwareAddr: text,
      permanentAddr: text,
      operationalState: text,
      linkState: flag,
      mtu: count,
      speedMbit: z.int().optional().catch(undefined),
      duplex: text,
      driver: text,
      busPath: text,
      vendor: text,
      product: text,
    }),
  ),
  addressStatuses: kind(
    'network',
    'AddressStatuses.net',
    z.object({ address: text, linkName: text, family: text, scope: text }),
  ),
  routeStatuses: kind(
    'network',
    'RouteStatuses.net',
    z.object({ family: text, dst: text, gateway: text, outLinkName: text, priority: count }),
  ),
  hostnameStatuses: kind('network', 'HostnameStatuses.net', z.object({ hostname: text, domainname: text })),
  nodeAddresses: kind('network', 'NodeAddresses.net', z.object({ addresses: texts })),
  resolverStatuses: kind('network', 'ResolverStatuses.net', z.object({ dnsServers: texts })),
  timeServerStatuses: kind('network', 'TimeServerStatuses.net', z.object({ timeServers: texts })),
  networkStatuses: kind(
    'network',
    'NetworkStatuses.net',
    z.object({ addressReady: flag, connectivityReady: flag, hostnameReady: flag, etcFilesReady: flag }),
  ),
  machineStatuses: kind(
    'runtime',
    'MachineStatuses.runtime',
    z.object({
      stage: z.string().catch('unknown'),
      status: z
        .object({
          ready: flag,
          unmetConditions: z.array(z.object({ name: z.string(), reason: z.string() })).catch([]),
        })
        .catch({ ready: false, unmetConditions: [] }),
    }),
  ),
  versions: kind('runtime', 'Versions.runtime', z.object({ version: text })),
  securityStates: kind(
    'runtime',
    'SecurityStates',
    z.object({ secureBoot: optionalFlag, bootedWithUKI: optionalFlag, selinuxState: text }),
  ),
  /** The entry named `schematic` is not an extension: its version is the ID of the booted schematic. */
  extensionStatuses: kind(
    'runtime',
    'ExtensionStatuses.runtime',
    z.object({
      image: text,
      metadata: z
        .object({ name: text, version: text, extraInfo: text })
        .catch({ name: undefined, version: undefined, extraInfo: undefined }),
    }),
  ),
  maintenanceServiceConfigs: kind(
    'runtime',
    'MaintenanceServiceConfigs.runtime',
    z.object({ listenAddress: text, reachableAddresses: texts }),
  ),
  platformMetadatas: kind('runtime', 'PlatformMetadatas', z.object({ platform: text, hostname: text })),
  /** The resource ID is the META key, such as `0x06`. */
  metaKeys: kind('runtime', 'MetaKeys.runtime', z.object({ value: text }), { sensitive: '1.15' }),
  kernelParamStatuses: kind(
    'runtime',
    'KernelParamStatuses.runtime',
    z.object({ current: text, default: text, unsupported: flag }),
  ),
  loadedKernelModules: kind('runtime', 'LoadedKernelModules.runtime', z.object({ state: text, dependencies: texts })),
  kernelModuleStatuses: kind(
    'runtime',
    'KernelModuleStatuses.runtime',
    z.object({ type: text, state: text, dependencies: texts }),
    since114,
  ),
  lldpNeighbors: kind(
    'network',
    'LLDPNeighborStatuses.net',
    z.object({ neighbors: z.array(z.object({ chassisID: text, systemName: text, portID: text })).catch([]) }),
    { since: '1.15' },
  ),
  bootIds: kind('runtime', 'BootIDs.runtime', z.object({ bootID: text }), since114),
  imageFactorySchematics: kind(
    'runtime',
    'ImageFactorySchematics.runtime',
    z.object({ schematicId: text, flavor: text, apiUrl: text }),
    since114,
  ),
  unattendedInstallStatuses: kind(
    'runtime',
    'UnattendedInstallStatuses.runtime',
    z.object({ image: text, phase: text, error: text }),
    since114,
  ),
  diagnostics: kind('runtime', 'Diagnostics.runtime', z.object({ message: text, details: texts })),
  bootedEntries: kind('runtime', 'BootedEntries', z.object({ bootedEntry: text })),
  /** Exists only for running services. */
  services: kind('runtime', 'Services.v1alpha1', z.object({ running: flag, healthy: flag, unknown: flag })),
  timeStatuses: kind('runtime', 'TimeStatuses.v1alpha1', z.object({ synced: flag, epoch: count, syncDisabled: flag })),
  members: kind(
    'cluster',
    'Members.cluster',
    z.object({
      nodeId: text,
      addresses: texts,
      hostname: text,
      machineType: text,
      operatingSystem: text,
      controlPlane: controlPlane,
    }),
  ),
  affiliates: kind(
    'cluster',
    'Affiliates.cluster',
    z.object({
      nodeId: text,
      addresses: texts,
      hostname: text,
      nodename: text,
      machineType: text,
      operatingSystem: text,
      controlPlane: controlPlane,
    }),
  ),
  clusterInfos: kind('cluster', 'Infos.cluster', z.object({ clusterId: text, clusterName: text })),
  identities: kind('cluster', 'Identities.cluster', z.object({ nodeId: text })),
  /** `memberID` has 16 hexadecimal digits. */
  etcdMembers: kind('etcd', 'EtcdMembers.etcd', z.object({ memberID: text })),
  etcdSpecs: kind('etcd', 'EtcdSpecs.etcd', z.object({ name: text, advertisedAddresses: texts, image: text })),
  nodenames: kind('k8s', 'Nodenames.kubernetes', z.object({ nodename: text })),
  nodeStatuses: kind(
    'k8s',
    'NodeStatuses.kubernetes',
    z.object({ nodename: text, nodeReady: flag, unschedulable: flag, labels, annotations: labels }),
  ),
  /** Bootstrap manifests, which Talos creates once and never updates. The spec is a list of objects. */
  manifests: kind(
    'controlplane',
    'Manifests.kubernetes',
    z.array(
      z.looseObject({
        apiVersion: z.string(),
        kind: z.string(),
        metadata: z.looseObject({ name: z.string(), namespace: text }),
      }),
    ),
    { sensitive: '1.15' },
  ),
  manifestStatuses: kind('controlplane', 'ManifestStatuses.kubernetes', z.object({ manifestsApplied: texts })),
  secretStatuses: kind('controlplane', 'SecretStatuses.kubernetes', z.object({ ready: flag, version: text })),
  /** The image and arguments that the kubelet was started with. */
  kubeletSpecs: kind('k8s', 'KubeletSpecs.kubernetes', z.object({ image: text, args: texts, expectedNodename: text }), {
    sensitive: '1.12',
  }),
  /** The static pods that the kubelet should run. The spec is the Pod. */
  staticPods: kind(
    'k8s',
    'StaticPods.kubernetes',
    z.looseObject({
      metadata: z.looseObject({ name: text, namespace: text }).catch({ name: undefined, namespace: undefined }),
    }),
    { sensitive: '1.15' },
  ),
  /** The ID is `NAMESPACE/NAME-NODE`, and the spec is the Pod status. */
  staticPodStatuses: kind(
    'k8s',
    'StaticPodStatuses.kubernetes',
    z.looseObject({
      phase: text,
      conditions: z.array(z.looseObject({ type: text, status: text, reason: text, message: text })).catch([]),
      containerStatuses: z.array(z.looseObject({ state: containerState })).catch([]),
    }),
  ),
  /** ID `v1alpha1` holds the live config, with all documents in one string. */
  machineConfigs: kind('config', 'MachineConfigs.config', z.string(), secret),
  /** The ID is `machine-type`. */
  machineTypes: kind('config', 'MachineTypes.config', z.string()),
} as const satisfies Record<string, TypedKind>;
