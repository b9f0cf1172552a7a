export { secretsFromConfig } from './adopt/secrets-from-config.ts';
export { type BootMenuTarget, decideMenuKey, menuKeys } from './boot-menu/decide-menu-key.ts';
export { parseBootMenu } from './boot-menu/parse-boot-menu.ts';
export { type ChangeEffect, changeEffectOf } from './change/change-effect.ts';
export {
  type ComponentImages,
  componentImagesIn,
  versionOfImage,
  withComponentImages,
} from './change/component-images.ts';
export { type ComponentOptions, componentOptionsIn } from './change/component-options.ts';
export { type CaTrust, type RotatableCa, readCaTrust, withCaTrust } from './change/config-trust.ts';
export { vipsInConfig } from './change/config-vips.ts';
export { type DesiredConfig, type KubernetesChange, renderDesiredConfig } from './change/desired-config.ts';
export { configValueKey, digestConfig } from './change/digest-config.ts';
export { type DowngradedConfig, downgradeConfig } from './change/downgrade-config.ts';
export { withTimeServers } from './change/with-time-servers.ts';
export { type KmsAnswer, probeKms } from './client/probe-kms.ts';
export type { CosiResource, ResourceKind } from './client/resources/cosi-resource.ts';
export { resourceKinds } from './client/resources/resource-kinds.ts';
export { listPresent } from './client/resources/typed-resources.ts';
export {
  type ApplyMode,
  type ApplyResult,
  connectTalos,
  type EtcdAlarm,
  type EtcdMember,
  type EtcdStatus,
  type TalosClient,
  type TalosService,
  type TalosVersion,
} from './client/talos-client.ts';
export { type EndpointsFor, TalosPool } from './client/talos-pool.ts';
export { type BuiltInComponents } from './config/documents/built-in-components.ts';
export { canReportConnectivity } from './config/documents/connectivity-probe.ts';
export { kernelModules, kernelModulesIn } from './config/documents/kernel-modules.ts';
export { kubernetesImages } from './config/documents/kubernetes-images.ts';
export { findMachineMismatches } from './config/find-machine-mismatches.ts';
export { imagesInConfig } from './config/images-in-config.ts';
export { installerExtensions, installerImage, installerSchematic } from './config/installer-image.ts';
export type { MachineConfigRequest } from './config/machine-config-request.ts';
export { checkMaintenanceConfig, renderMaintenanceConfig } from './config/maintenance-config.ts';
export { checkPatches, type PatchReport, type RefusedPatch } from './config/patches/check-patches.ts';
export { patchLayersOf } from './config/patches/config-patches.ts';
export { fixKnownConfigIssues } from './config/patches/fix-known-issues.ts';
export { placeholder } from './config/placeholder.ts';
export { parseReleaseImages, type ReleaseImages, releaseImagesOf, releaseSourceUrls } from './config/release-images.ts';
export { renderConfigForReview } from './config/render-for-review.ts';
export { renderMachineConfig } from './config/render-machine-config.ts';
export { type ConfigChange, diffConfigs } from './diff/diff-configs.ts';
export { credentialsIn, logRedactor } from './diff/redact-log.ts';
export { cloneNode } from './document/clone-node.ts';
export { readYaml } from './document/read-yaml.ts';
export { contractOf, findContract, isContractAtLeast, type TalosContract } from './document/talos-contract.ts';
export { yamlLimits } from './document/yaml-limits.ts';
export { type CertificateAndKey, createCa } from './keys/certificates/certificate.ts';
export { createAdminKeys, createClientKeys } from './keys/certificates/client-certificate.ts';
export {
  type ListedCertificate,
  listCertificates,
  unreadableCertificates,
} from './keys/certificates/list-certificates.ts';
export { encodePem } from './keys/certificates/pem-base64.ts';
export { certificateUnreadable } from './keys/certificates/pki-faults.ts';
export { checkTalosKeys } from './keys/check-talos-keys.ts';
export { isKubeconfigOf } from './keys/client-files/is-kubeconfig-of.ts';
export { mergeKubeconfig } from './keys/client-files/merge-kubeconfig.ts';
export { mergeTalosconfig } from './keys/client-files/merge-talosconfig.ts';
export { parseKubeconfig } from './keys/client-files/parse-kubeconfig.ts';
export { parseTalosconfig, type Talosconfig } from './keys/client-files/parse-talosconfig.ts';
export { createAdminKubeconfig } from './keys/client-files/render-kubeconfig.ts';
export { renderTalosconfig } from './keys/client-files/render-talosconfig.ts';
export { loginOf, parseEndpoint, type TalosLogin } from './keys/client-files/talos-login.ts';
export { type TalosRole, talosRoles } from './keys/client-files/talos-roles.ts';
export { type CaCertificates, checkSecrets, readCertificate } from './keys/secrets/check-secrets.ts';
export { createClusterCa, createSecrets } from './keys/secrets/create-secrets.ts';
export {
  createAgeIdentity,
  decryptSecrets,
  decryptStream,
  encryptSecrets,
  encryptStream,
} from './keys/secrets/encrypt-secrets.ts';
export { registryKeyOf, registryPublicKeyOf } from './keys/secrets/registry-key.ts';
export { parseSecretsFile, renderSecretsFile } from './keys/secrets/secrets-file.ts';
export type { TalosSecrets } from './keys/secrets/talos-secrets.ts';
export type { TalosKeys } from './keys/talos-keys.ts';
export { fillVariables, markDecryptedValues } from './patch/fill-variables.ts';
export { ActivityLog, renderBootActivity } from './reading/activity-log.ts';
export { compareSchematic } from './reading/compare-schematic.ts';
export { ConsoleCertificates } from './reading/console-certificates.ts';
export { describePull } from './reading/describe-pull.ts';
export { isBootstrapRequested } from './reading/is-bootstrap-requested.ts';
export { openTalosReader, type TalosReader } from './reading/open-reader.ts';
export { type BlockUsage, readBlockUsage } from './reading/read-block-usage.ts';
export {
  type BootEntries,
  fallbackKey,
  hasBootEntries,
  nextBootEntryDiffers,
  readBootEntries,
} from './reading/read-boot-entries.ts';
export { readEtcdPartition } from './reading/read-etcd-partition.ts';
export { readLogLines } from './reading/read-log-lines.ts';
export { readMacs } from './reading/read-machine.ts';
export { readTalosNodeHealth, type StaticPod, type TalosNodeHealth } from './reading/read-node-health.ts';
export { type MachineStage, readStage } from './reading/read-stage.ts';
export { readSystemVolumes, type SystemVolume } from './reading/read-system-volumes.ts';
export { type Schematic } from './schematic/schematic.ts';
export { renderSchematic, schematicId } from './schematic/schematic-id.ts';
export { validateConfig } from './validate/validate-config.ts';
export type { CallOptions } from './wire/call-deadline.ts';
export type { HostPort, TalosTarget } from './wire/open-channel.ts';
export { pinTalos } from './wire/pin-talos.ts';
export { probeTalosMode } from './wire/probe-talos-mode.ts';
export { talosUnreachable } from './wire/talos-faults.ts';
