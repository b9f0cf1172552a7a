/** Fields that Talos itself redacts (its Redact methods), by Go type. Everything below them is hidden too. */
const redactedByTalos: Readonly<Record<string, readonly string[]>> = {
  'block.EncryptionKeyStatic': ['passphrase'],
  // Talos documents these files as possibly secret.
  'block.InlineDataVolumeConfigV1Alpha1': ['files'],
  'cluster.DiscoveryIdentityConfigV1Alpha1': ['clusterSecret'],
  'cri.RegistryAuthConfigV1Alpha1': ['password', 'auth', 'identityToken'],
  'hypervisor.VirtualMachineCloudInit': ['userData', 'metaData', 'networkConfig'],
  'k8s.IssuerServiceAccountConfig': ['privateKey'],
  'k8s.KubeAuthenticationWebhookConfigV1Alpha1': ['kubeconfig'],
  'k8s.KubeAuthorizerConfigV1Alpha1': ['kubeconfig'],
  'k8s.KubeEtcdEncryptionConfigV1Alpha1': ['config'],
  'meta.CertificateAndKey': ['key'],
  'network.BGPNeighborConfig': ['authPassword'],
  'network.HCloudVIPConfigV1Alpha1': ['apiToken'],
  'network.WireguardConfigV1Alpha1': ['privateKey'],
  'network.WireguardPeer': ['presharedKey'],
  // The URL contains the join token.
  'siderolink.ConfigV1Alpha1': ['uniqueToken', 'apiUrl'],
  'v1alpha1.ClusterConfig': ['secret', 'token', 'aescbcEncryptionSecret', 'secretboxEncryptionSecret'],
  'v1alpha1.DeviceWireguardConfig': ['privateKey'],
  'v1alpha1.EncryptionKeyStatic': ['passphrase'],
  'v1alpha1.MachineConfig': ['token'],
  'v1alpha1.RegistryAuthConfig': ['password', 'auth', 'identityToken'],
  'v1alpha1.VIPEquinixMetalConfig': ['apiToken'],
  'v1alpha1.VIPHCloudConfig': ['apiToken'],
  'x509.PEMEncodedCertificateAndKey': ['key'],
  'x509.PEMEncodedKey': ['key'],
};

/** Free-form fields, such as program and kernel arguments, where operators put third-party passwords and tokens. */
const freeFormFields: Readonly<Record<string, readonly string[]>> = {
  'container.ContainerConfigV1Alpha1': ['args', 'environment'],
  'cri.CRICustomizationConfigV1Alpha1': ['content'],
  'etcd.EtcdMemberConfigV1Alpha1': ['extraArgs'],
  'extensions.ConfigFile': ['content'],
  'extensions.ServiceConfigV1Alpha1': ['environment'],
  'k8s.KubeAPIServerConfigV1Alpha1': ['env', 'extraArgs'],
  'k8s.KubeControllerManagerConfigV1Alpha1': ['env', 'extraArgs'],
  'k8s.KubeCredentialProviderConfigV1Alpha1': ['configuration', 'configFiles'],
  'k8s.KubeExternalManifestConfigV1Alpha1': ['headers'],
  'k8s.KubeFlannelCNIConfigV1Alpha1': ['extraArgs', 'kubeNetworkPoliciesArgs'],
  'k8s.KubeInlineManifestConfigV1Alpha1': ['manifest'],
  'k8s.KubeProxyConfigV1Alpha1': ['extraArgs'],
  'k8s.KubeSchedulerConfigV1Alpha1': ['env', 'extraArgs'],
  'k8s.KubeStaticPodConfigV1Alpha1': ['pod'],
  'k8s.KubeletConfigV1Alpha1': ['config', 'extraArgs'],
  'runtime.EnvironmentV1Alpha1': ['variables'],
  'runtime.EtcFileConfigV1Alpha1': ['contents'],
  'runtime.KernelModuleConfigV1Alpha1': ['parameters'],
  'runtime.SysctlConfigV1Alpha1': ['params'],
  'runtime.SysfsConfigV1Alpha1': ['params'],
  'v1alpha1.APIServerConfig': ['env', 'extraArgs'],
  'v1alpha1.ClusterConfig': ['extraManifestHeaders'],
  'v1alpha1.ClusterInlineManifest': ['contents'],
  'v1alpha1.ControllerManagerConfig': ['env', 'extraArgs'],
  'v1alpha1.EtcdConfig': ['extraArgs'],
  'v1alpha1.FlannelCNIConfig': ['extraArgs'],
  'v1alpha1.InstallConfig': ['extraKernelArgs'],
  'v1alpha1.KernelModuleConfig': ['parameters'],
  'v1alpha1.KubeletConfig': ['credentialProviderConfig', 'extraArgs', 'extraConfig'],
  'v1alpha1.MachineConfig': ['env', 'pods', 'sysctls', 'sysfs'],
  'v1alpha1.MachineFile': ['content'],
  'v1alpha1.ProxyConfig': ['extraArgs'],
  'v1alpha1.SchedulerConfig': ['env', 'extraArgs'],
};

/** Every field of both tables, as type and key. */
export const secretFields: readonly (readonly [type: string, key: string])[] = [
  redactedByTalos,
  freeFormFields,
].flatMap((table) => Object.entries(table).flatMap(([type, keys]) => keys.map((key) => [type, key] as const)));

const known = new Set(secretFields.map(([type, key]) => `${type} ${key}`));

export const isSecretField = (type: string, key: string): boolean => known.has(`${type} ${key}`);

/** Whether Talos itself redacts the field. */
export const isCredentialField = (type: string, key: string): boolean => redactedByTalos[type]?.includes(key) ?? false;

/** Free-form fields that hold named settings, so that a credential can be told by its name. */
export const isSettingsField = (type: string, key: string): boolean =>
  !isCredentialField(type, key) &&
  /^(extraArgs|extraConfig|config|extraKernelArgs|kubeNetworkPoliciesArgs|parameters|params|sysctls|sysfs)$/.test(key);

/** Whether a free-form value, or the keys that lead to it, suggest a credential. */
export const looksLikeCredential = (keys: string, text: string): boolean =>
  /pass(w|ph|\b)|pwd|secret|token|credential|private|psk|bearer|authoriz|header|auth\b|[-_a-z]key(?!-?file)|\bkey\b/i.test(
    `${keys} ${text}`,
  ) || /(?=[a-z+/_-]*\d)[a-z\d+_]{32}/i.test(text);

/** A URL with userinfo or a query may contain a password or token, whatever field it is in. */
export const mayCarrySecret = (text: string): boolean => /:\/\/\S*[@?]/.test(text);
