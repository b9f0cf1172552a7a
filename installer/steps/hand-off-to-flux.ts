import { type KubeObject, orderForApply, readObjects, referenceTo } from '../../cluster/index.ts';
import type { Plan } from '../../core/plan/step.ts';
import { type UseKube } from '../../rack/access/cluster-access.ts';
import type { FluxPointer } from '../hand-off/flux-pointer.ts';
import { oneFluxGate } from '../hand-off/one-flux-gate.ts';
import { pointAtServed, type Served } from '../hand-off/point-at-served.ts';
import { pointFlux } from '../hand-off/point-flux.ts';
import { type ApplyObjects, applyObjects } from './apply-objects.ts';

export interface HandOff {
  readonly kube: UseKube;
  /** Flux's own manifest, arranged for this cluster. */
  readonly manifest: readonly KubeObject[];
  /** Where it is pointed; left out where there is no source that it follows. */
  readonly objects?: FluxPointer | undefined;
  /** That source is served by this run. */
  readonly served?: Served | undefined;
  /** What a source has to hold before Flux is moved to it from one that we served. */
  readonly layerIds?: readonly string[];
  readonly after: readonly string[];
}

/** Flux in the cluster, pointed at its source, and seen to have applied a revision of it. */
export function handOffToFlux({ kube, manifest, objects, served, layerIds = [], after }: HandOff): Plan {
  const { first, rest } = orderForApply(manifest);
  const part = (some: readonly KubeObject[]): Pick<ApplyObjects, 'kube' | 'objects' | 'read'> => ({
    kube,
    objects: some,
    read: (client, signal) => readObjects(some.map(referenceTo), client, signal),
  });
  return [
    {
      ...applyObjects({ id: 'flux/definitions', title: 'Define what Flux knows', after, ...part(first) }),
      gates: [oneFluxGate('cozy-fluxcd', kube)],
    },
    applyObjects({
      id: 'flux/controllers',
      title: 'Run the controllers of Flux',
      after: ['flux/definitions'],
      ...part(rest),
    }),
    ...(objects === undefined
      ? []
      : [served === undefined ? pointFlux(objects, layerIds, kube) : pointAtServed(objects, served, kube)]),
  ];
}
