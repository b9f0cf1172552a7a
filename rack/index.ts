/** The rack package: what is known about one rack, and how a command connects to it. */

export { type AccessFiles, accessFilesOf } from './access/access-files.ts';
export { type CertificateReport, checkCertificates } from './access/check-certificates.ts';
export { clusterAccess } from './access/cluster-access.ts';
export { ensureClockSynchronized } from './access/ensure-clock-synchronized.ts';
export {
  exportSecrets,
  importSecrets,
  mergeIntoKubeconfig,
  writeKubeconfig,
  writeTalosconfig,
} from './access/write-credentials.ts';
export { type RackAssets, rackAssets } from './boots/rack-assets.ts';
export {
  type ControlRequest,
  controlStateOf,
  issueControlRequest,
  readControlRequests,
} from './control/control-requests.ts';
export { acceptMachine } from './discovery/accept-machine.ts';
export { discoveryTimeout } from './discovery/discovery-plan.ts';
export { placeholderRack } from './discovery/placeholder-rack.ts';
export { renderStarter, type Starter } from './discovery/render-starter.ts';
export { runDiscover } from './discovery/run-discover.ts';
export { isInstallable } from './discovery/wizard/prompt-machines.ts';
export { promptRack } from './discovery/wizard/prompt-rack.ts';
export { runWizard } from './discovery/wizard/run-wizard.ts';
export { loadRackFile } from './file/load-rack-file.ts';
export type { RackFile } from './file/parse-rack-file.ts';
export { parseRackName } from './file/parse-rack-name.ts';
export { rackFileMissing } from './file/rack-file-faults.ts';
export { rackJsonSchema } from './file/rack-json-schema.ts';
export { readSourceText } from './file/read-source-text.ts';
export { type RealValues, renderConfigs } from './file/render-configs.ts';
export { decryptIfNeeded } from './file/sops.ts';
export { withFingerprints } from './file/with-fingerprints.ts';
export { parseInventory } from './machines/inventory/inventory-format.ts';
export { inventoryPath } from './machines/inventory/inventory-path.ts';
export { openInventory } from './machines/inventory/open-inventory.ts';
export { readSeenMachines } from './machines/inventory/read-seen-machines.ts';
export { probeTalosApi, readTalos } from './machines/inventory/read-talos.ts';
export { reportMachines } from './machines/inventory/report-machines.ts';
export { addressesToScan, subnetScan } from './machines/inventory/scan-subnets.ts';
export { takeInventory } from './machines/inventory/take-inventory.ts';
export { ensureMachine } from './machines/matching/ensure-machine.ts';
export { selectMachine } from './machines/matching/select-machine.ts';
export { rackMemory } from './memory/rack-memory.ts';
export { describeRemoval } from './memory/removed-machines.ts';
export { withClassMachines } from './memory/restore-class-machines.ts';
export { readIdentities } from './memory/secrets/age-identities.ts';
export { type BucketCredentials, saveBucketCredentials } from './memory/secrets/bucket-credentials.ts';
export { type ClusterSecrets, clusterSecrets } from './memory/secrets/cluster-secrets.ts';
export { identityMissing, noSecrets } from './memory/secrets/secrets-faults.ts';
export { savePowerLogin } from './power/power-logins.ts';
export { rackPower } from './power/rack-power.ts';
export { requirePowerControl } from './power/require-power-control.ts';
export type { RackOptions } from './run/open-rack.ts';
export { runServe } from './run/run-serve.ts';
