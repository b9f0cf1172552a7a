export type { Replica } from '../core/storage/replica.ts';
export type { Component } from './catalog/component.ts';
export { fluxManifestProblem } from './catalog/flux/check-flux-manifest.ts';
export { flux } from './catalog/flux/flux.ts';
export { withNodeAgent } from './catalog/node-agent/with-node-agent.ts';
export { controlPlanePatches, nodeRequirements } from './catalog/node-requirements.ts';
export { type PlatformProblem, selectComponents } from './catalog/select-components.ts';
export { settingWarnings } from './catalog/setting-warnings.ts';
export { findStaleClasses, type StaleClass } from './catalog/storage/stale-classes.ts';
export { storageProblems } from './catalog/storage/storage-problems.ts';
export { supportWarnings } from './catalog/support-warnings.ts';
export { chartMediaType } from './charts/chart-sources.ts';
export { type Pins, pinsOf, withPinnedImages } from './charts/pins.ts';
export { cozystackPackage, isCozystack } from './cozystack/cozystack-package.ts';
export { cozystackProblems } from './cozystack/cozystack-problems.ts';
export { formatLayerStatus, type LayerState } from './delivery/evaluate-platform.ts';
export type { InstanceFolder } from './delivery/instance-files.ts';
export { type Layer, layersWithoutVolumes, platformLayers } from './delivery/layers.ts';
export { refuseNetworkChange, refuseRunningNetworkChange } from './delivery/network-change.ts';
export { type Artifact, platformArtifacts } from './delivery/platform-artifacts.ts';
export { readLayer } from './delivery/read-layer.ts';
export { readObjects, referenceTo } from './delivery/read-objects.ts';
export { readPlatform } from './delivery/read-platform.ts';
export { renderTree } from './delivery/render-tree.ts';
export type { TreeFile } from './delivery/tree-file.ts';
export { type EtcdSnapshot, readEtcdSnapshot } from './etcd-snapshot/read-etcd-snapshot.ts';
export { snapshotOfDatabase } from './etcd-snapshot/snapshot-of-database.ts';
export { adaptFluxManifest, type FluxManifestOptions } from './flux/adapt-flux-manifest.ts';
export { hasAppliedFlux, ignoringBootstrap } from './flux/bootstrap-patches.ts';
export { withEgress } from './flux/flux-egress.ts';
export { hostPodName } from './flux/flux-host-pod.ts';
export { fluxNamespace, fluxObjects, revisionOf } from './flux/flux-objects.ts';
export { type FluxProgress, fluxProgress } from './flux/flux-progress.ts';
export { registrySecrets, withRegistrySecrets } from './flux/registry-secrets.ts';
export { servedAt } from './flux/served-at.ts';
export { type DeprecatedApi, findWriters, parseDeprecatedApis } from './kube/deprecated-apis.ts';
export { connectKube, type KubeClient } from './kube/kube-client.ts';
export { dig, digList, digText, type KubeObject, nameOf } from './kube/kube-object.ts';
export { type ApplyOrder, orderForApply } from './kube/order-for-apply.ts';
export { bootIdOf, isOutOfService, setOutOfService, volumesOn } from './kube/out-of-service.ts';
export { parseManifests } from './kube/parse-manifests.ts';
export { kubeletVersion, podState } from './kube/pod-version.ts';
export {
  daemonSetReadiness,
  deploymentReadiness,
  internalAddresses,
  isCordoned,
  isSchedulable,
  nodeReadiness,
  type Readiness,
  readiness,
} from './kube/readiness.ts';
export { type PodResult, runPod } from './kube/run-pod.ts';
export { compareVolumes, readKnownVolumes } from './linstor/compare-volumes.ts';
export { findLinstor, sendToLinstor } from './linstor/find-linstor.ts';
export { findVolumeClass, type VolumeClass } from './linstor/find-volume-class.ts';
export { type LinstorRequest, linstorRequests, providers } from './linstor/linstor-requests.ts';
export { type NodeDisks, readNodeDisks } from './linstor/node-disks.ts';
export { type DesiredReplicas, readDesiredReplicas } from './linstor/read-desired-replicas.ts';
export { readLoneSnapshots } from './linstor/read-lone-snapshots.ts';
export { readPaths } from './linstor/read-paths.ts';
export { readStorage } from './linstor/read-storage.ts';
export { findSatellitePod, type SatellitePod } from './linstor/satellite-pod.ts';
export type { StorageNode, StoragePool, StorageReading } from './linstor/storage-reading.ts';
export { markStuckPrimaries } from './linstor/stuck-primaries.ts';
export { readLocalVolumes } from './openebs/read-local-volumes.ts';
export { kickOvnMember, type OvnCluster, readOvnClusters } from './ovn/ovn-members.ts';
export { diffPlatform, type PlatformDifference } from './platform-diff/diff-platform.ts';
export { chartsFolder, serviceCharts } from './services/chart/service-charts.ts';
export { listServices, type OfferedService } from './services/list-services.ts';
export { readServiceWarnings } from './services/read-service-warnings.ts';
export { renderServiceInstance } from './services/render-service.ts';
export { renderTenant } from './tenants/render-tenant.ts';
