/** The rack package: what is known about one rack, and how a command connects to it. */

export { type AccessFiles, accessFilesOf } from './access/access-files.ts';
export { type CertificateReport, checkCertificates } from './access/check-certificates.ts';
export { clusterAccess } from './access/cluster-access.ts';
export { ensureClockSynchronized } from './access/ensure-own-clock.ts';
export {
  exportSecrets,
  importSecrets,
  mergeIntoKubeconfig,
  writeKubeconfig,
  writeTalosconfig,
} from './access/write-access.ts';
export { type RackAssets, rackAssets } from './boots/asset-site.ts';
export { type ControlRequest, controlStateOf, issueControlRequest, readControlRequests } from './control/orders.ts';
export { acceptMachine } from './discovery/accept-machine.ts';
export { discoveryTimeout } from './discovery/discovery-plan.ts';
export { renderStarter, type Starter } from './discovery/render-starter.ts';
export { runDiscover } from './discovery/run-discover.ts';
export { placeholderRack } from './discovery/unwritten-rack.ts';
export { isInstallable } from './discovery/wizard/ask-machines.ts';
export { promptRack } from './discovery/wizard/ask-rack.ts';
export { runWizard } from './discovery/wizard/run-interview.ts';
export { withFingerprints } from './file/give-fingerprints.ts';
export { loadRackFile } from './file/load-rack-file.ts';
export type { RackFile } from './file/parse-rack-file.ts';
export { rackFileMissing } from './file/rack-file-faults.ts';
export { rackJsonSchema } from './file/rack-json-schema.ts';
export { ensureMachine } from './machines/choosing/ensure-machine.ts';
export { selectMachine } from './machines/choosing/select-machine.ts';
export { inventoryPath } from './machines/observing/inventory-path.ts';
export { openInventory } from './machines/observing/open-inventory.ts';
export { readSeenMachines } from './machines/observing/read-seen-machines.ts';
export { probeTalosApi, readTalos } from './machines/observing/read-talos.ts';
export { reportMachines } from './machines/observing/report-machines.ts';
export { addressesToScan, subnetScan } from './machines/observing/scan-subnets.ts';
export { takeInventory } from './machines/observing/take-inventory.ts';
export { rackMemory } from './memory/rack-memory.ts';
export { withClassMachines } from './memory/recall-machines.ts';
export { describeRemoval } from './memory/removed-machines.ts';
export { readIdentities } from './memory/sealed/age-identities.ts';
export { type BucketCredentials, saveBucketCredentials } from './memory/sealed/bucket-login.ts';
export { type ClusterSecrets, clusterSecrets } from './memory/sealed/cluster-secrets.ts';
export { identityMissing, noSecrets } from './memory/sealed/secrets-faults.ts';
export { requirePowerControl } from './power/ensure-switched.ts';
export { savePowerLogin } from './power/power-logins.ts';
export { rackPower } from './power/rack-power.ts';
export type { RackOptions } from './run/open-rack.ts';
export { runServe } from './run/run-serve.ts';
