import { faultFrom } from '../../../core/fault.ts';
import type { Plan } from '../../../core/plan/step.ts';
import { installedMachines } from '../../../rack/run/installed-machines.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { inspectManifests, type ManifestState } from '../../status/drift/inspect-manifests.ts';
import { manifestWarnings } from '../kubernetes/manifest-warnings.ts';
import { syncManifests } from '../kubernetes/sync-manifests.ts';
import type { ConfigTarget } from './config-plan.ts';
import { configDifferences } from './inspect-config.ts';

/** The settings from which Talos renders its bootstrap manifests. */
const manifestSettings = /^(cluster\.|machine\.features\.|Kube(?!let|Span))/;

/**
 * Returns the step that syncs the bootstrap manifests after a config rollout, if the rollout may change them or they
 * are outdated already, as after an interrupted run. Each control plane renders its own manifests, so nothing is synced
 * unless `requestedMachines` has them all.
 */
export async function manifestSteps(
  rack: OpenRack,
  requestedMachines: readonly { readonly name: string }[],
  targets: readonly ConfigTarget[],
): Promise<Plan> {
  const { cluster, claim, options } = rack;
  const warn = (reason: string) => options.emit({ type: 'plan.doubted', reason });
  const controlPlanes = installedMachines(rack, []).filter(({ role }) => role === 'controlplane');
  const mayChange = targets.some(
    ({ entry, differences }) =>
      entry.role === 'controlplane' && configDifferences(differences).some(({ what }) => manifestSettings.test(what)),
  );
  const [source] = controlPlanes;
  if (source === undefined || controlPlanes.some(({ name }) => !requestedMachines.some((one) => one.name === name))) {
    if (mayChange) warn('The bootstrap manifests are synced only by a run that includes all control planes.');
    return [];
  }
  const isInSync = () =>
    inspectManifests(source, cluster, options.stop).then(
      ({ behind }) => behind.length === 0,
      (thrown: unknown) => {
        // The step waits for Kubernetes and then compares again.
        if (faultFrom(thrown).kind !== 'environment') throw thrown;
        return false;
      },
    );
  if (!mayChange && (await isInSync())) return [];
  const report = (state: ManifestState) => manifestWarnings(state).forEach(warn);
  return [syncManifests('all', source, cluster, [claim.gate], report)];
}
