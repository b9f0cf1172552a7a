import { hostPodName, type KubeObject, orderForApply, readObjects, referenceTo } from '../../cluster/index.ts';
import type { Plan } from '../../core/plan/step.ts';
import { type UseKube } from '../../rack/access/cluster-access.ts';
import type { FluxPointer } from '../hand-off/flux-pointer.ts';
import { oneFluxGate } from '../hand-off/one-flux-gate.ts';
import { pointAtServed, type Served } from '../hand-off/point-at-served.ts';
import { pointFlux } from '../hand-off/point-flux.ts';
import { type ApplyObjects, applyObjects } from './apply-objects.ts';

export interface HandOff {
  readonly kube: UseKube;
  /** The Flux install manifest, adapted to this cluster. */
  readonly manifest: readonly KubeObject[];
  /** The source and Kustomization. Absent if the rack has no Flux source. */
  readonly objects?: FluxPointer | undefined;
  /** Set if this run serves the source. */
  readonly served?: Served | undefined;
  /** The layers that a source must contain before Flux is moved to it from the one that Rackwright served. */
  readonly layerIds?: readonly string[];
  readonly after: readonly string[];
}

/** Installs Flux, points it at its source, and waits until it has applied a revision. */
export function handOffToFlux({ kube, manifest, objects, served, layerIds = [], after }: HandOff): Plan {
  const { first, rest } = orderForApply(manifest);
  const isHostPod = manifest.some(({ kind, metadata }) => kind === 'Deployment' && metadata.name === hostPodName);
  const part = (some: readonly KubeObject[]): Pick<ApplyObjects, 'kube' | 'objects' | 'read'> => ({
    kube,
    objects: some,
    read: (client, signal) => readObjects(some.map(referenceTo), client, signal),
  });
  return [
    {
      ...applyObjects({ id: 'flux/definitions', title: 'Install Flux CRDs', after, ...part(first) }),
      gates: [oneFluxGate('cozy-fluxcd', kube)],
    },
    applyObjects({
      id: 'flux/controllers',
      title: 'Install Flux controllers',
      after: ['flux/definitions'],
      ...part(rest),
    }),
    ...(objects === undefined
      ? []
      : [
          served === undefined
            ? pointFlux(objects, { layerIds, isHostPod }, kube)
            : pointAtServed(objects, served, kube),
        ]),
  ];
}
