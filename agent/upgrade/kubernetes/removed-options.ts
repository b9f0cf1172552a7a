import type { KubernetesComponent } from './kubernetes-component.ts';

export interface RemovedOptions {
  /** The first Kubernetes 1.x that lacks them. */
  readonly minor: number;
  readonly featureGates: readonly string[];
  readonly flags?: Partial<Record<KubernetesComponent, readonly string[]>>;
  readonly admissionPlugins?: readonly string[];
}

/** The options that each Kubernetes release has removed. A component that is given one does not start. */
export const removedOptions: readonly RemovedOptions[] = [
  {
    minor: 30,
    featureGates: [
      'ExpandedDNSConfig',
      'ExperimentalHostUserNamespaceDefaulting',
      'IPTablesOwnershipCleanup',
      'KubeletPodResources',
      'KubeletPodResourcesGetAllocatable',
      'MinimizeIPTablesRestore',
      'ProxyTerminatingEndpoints',
      'RemoveSelfLink',
    ],
    admissionPlugins: ['SecurityContextDeny'],
  },
  {
    minor: 31,
    featureGates: [
      'APIPriorityAndFairness',
      'CSINodeExpandSecret',
      'ConsistentHTTPGetHandlers',
      'DefaultHostNetworkHostPortsInPodTemplates',
      'ServiceNodePortStaticSubrange',
      'SkipReadOnlyValidationGCE',
    ],
    flags: {
      kubelet: ['iptables-drop-bit', 'iptables-masquerade-bit', 'keep-terminated-pod-volumes'],
      'kube-controller-manager': [
        'horizontal-pod-autoscaler-downscale-delay',
        'horizontal-pod-autoscaler-upscale-delay',
        'volume-host-allow-local-loopback',
        'volume-host-cidr-denylist',
      ],
    },
  },
  {
    minor: 32,
    featureGates: [
      'AllowServiceLBStatusOnNonLB',
      'CloudDualStackNodeIPs',
      'DRAControlPlaneController',
      'HPAContainerMetrics',
      'KMSv2',
      'KMSv2KDF',
      'LegacyServiceAccountTokenCleanUp',
      'MinDomainsInPodTopologySpread',
      'NewVolumeManagerReconstruction',
      'NodeOutOfServiceVolumeDetach',
      'ServerSideApply',
      'ServerSideFieldValidation',
      'StableLoadBalancerNodeSet',
      'ValidatingAdmissionPolicy',
      'ZeroLimitedNominalConcurrencyShares',
    ],
  },
  {
    minor: 33,
    featureGates: [
      'AppArmor',
      'AppArmorFields',
      'CPUManager',
      'DisableCloudProviders',
      'DisableKubeletCloudCredentialProviders',
      'JobPodFailurePolicy',
      'KubeProxyDrainingTerminatingNodes',
      'PDBUnhealthyPodEvictionPolicy',
      'PersistentVolumeLastPhaseTransitionTime',
      'VolumeCapacityPriority',
    ],
    flags: {
      'kube-apiserver': ['cloud-config'],
    },
  },
  {
    minor: 34,
    featureGates: ['DevicePluginCDIDevices', 'LegacySidecarContainers', 'PodDisruptionConditions'],
    flags: {
      kubelet: ['cloud-config'],
    },
  },
  {
    minor: 35,
    featureGates: ['SizeMemoryBackedVolumes', 'UserNamespacesPodSecurityStandards'],
    flags: {
      kubelet: ['pod-infra-container-image'],
    },
  },
  {
    minor: 36,
    featureGates: [
      'CSIMigrationPortworx',
      'HonorPVReclaimPolicy',
      'InTreePluginPortworxUnregister',
      'WatchFromStorageWithoutResourceVersion',
    ],
  },
  {
    minor: 37,
    featureGates: [
      'AnyVolumeDataSource',
      'DeclarativeValidationTakeover',
      'GangScheduling',
      'PreventStaticPodAPIReferences',
      'WorkloadAwarePreemption',
    ],
    flags: {
      kubelet: [
        'application-metrics-count-limit',
        'boot-id-file',
        'container-hints',
        'containerd',
        'containerd-namespace',
        'enable-load-reader',
        'event-storage-age-limit',
        'event-storage-event-limit',
        'global-housekeeping-interval',
        'log-cadvisor-usage',
        'machine-id-file',
        'storage-driver-buffer-duration',
        'storage-driver-db',
        'storage-driver-host',
        'storage-driver-password',
        'storage-driver-secure',
        'storage-driver-table',
        'storage-driver-user',
      ],
    },
  },
];
