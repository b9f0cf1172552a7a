import {
  fluxObjects,
  isCozystack,
  type KubeObject,
  layersWithoutVolumes,
  platformLayers,
  servedAt,
} from '../../cluster/index.ts';
import type { Plan, Step } from '../../core/plan/step.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';
import type { OciArtifact } from '../artifact/encode-artifact.ts';
import { platformArtifact } from '../artifact/platform-artifact.ts';
import { checkNodesReady } from '../steps/check-kubernetes.ts';
import { handOffToFlux } from '../steps/hand-off-to-flux.ts';
import { installPlatform, platformStepId } from '../steps/install-platform.ts';
import { handOffToCozystack } from './hand-off-to-cozystack.ts';
import { sameNetworkGate } from './same-network-gate.ts';

export interface HandOffOptions {
  readonly spec: RackSpec;
  readonly kube: UseKube;
  /** The objects of `flux.manifest`, adapted to this cluster. */
  readonly manifest: readonly KubeObject[];
  /** The id of this run. */
  readonly run: string;
  /** Whether volumes can be provisioned. Until then, layers that need them are left to Flux and not waited for. */
  readonly hasVolumes?: boolean;
  readonly after: readonly string[];
}

/** The steps that take an empty cluster to a running platform. */
export function handOffPlan({ spec, kube, manifest, run, hasVolumes = false, after }: HandOffOptions): Plan {
  if (spec.flux === undefined) return [];
  const nodesReady = (step: string) => checkNodesReady({ kube, spec, after: [step] });
  if (isCozystack(spec)) return [...handOffToCozystack(spec, manifest, kube, after), nodesReady('cozystack/releases')];
  const { source } = spec.flux;
  const layers = platformLayers(spec);
  const layerIds = layers.map(({ id }) => id);
  const objects = source === undefined ? undefined : fluxObjects(source);
  let artifact: Promise<OciArtifact> | undefined;
  const digest = async () => {
    artifact ??= platformArtifact(spec);
    return (await artifact).manifest.digest;
  };
  const served = servedAt(source) === undefined ? undefined : { digest, run };
  // With a permanent source, `platform render` and `platform push` refuse the change.
  const changing = [
    ...(served === undefined ? [] : ['flux/hand-off']),
    ...(source === undefined && layerIds.includes('kube-ovn') ? ['cilium', 'kube-ovn'].map(platformStepId) : []),
  ];
  const guarded = (step: Step): Step =>
    changing.includes(step.id) ? { ...step, gates: [...(step.gates ?? []), sameNetworkGate(layerIds, kube)] } : step;
  return [
    ...handOffToFlux({ kube, manifest, objects, served, layerIds, after }),
    ...installPlatform({
      kube,
      layers: hasVolumes && source !== undefined ? layers : layersWithoutVolumes(layers),
      isFollowed: source !== undefined,
      after: [source === undefined ? 'flux/controllers' : 'flux/hand-off'],
    }),
    ...(layerIds.includes('network') ? [nodesReady(platformStepId('network'))] : []),
  ].map(guarded);
}
