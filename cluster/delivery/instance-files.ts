import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type ApplyUnit, layerKustomization } from './layer-kustomization.ts';
import { fluxSourcePaths, listOfResources, type TreeFile, treeFile } from './tree-file.ts';

/** A tenant or service as a self-contained folder for the Flux repository. No other file there needs to change. */
export interface InstanceFolder {
  readonly folder: string;
  readonly files: readonly TreeFile[];
  /** The folder of its tenant, which must exist. */
  readonly within?: string;
  /** Notes for the operator. */
  readonly remarks: readonly string[];
}

interface InstanceUnit extends Omit<ApplyUnit, 'component'> {
  /** Readiness timeout in minutes. Defaults to 10. */
  readonly minutes?: number;
}

/**
 * Renders the files of a tenant or service, and of its prerequisite `first`. The objects are one folder deeper than
 * Flux discovers by itself: their CRDs may not exist yet, which would block everything next to them.
 */
export function instanceFiles(
  unit: InstanceUnit,
  folder: string,
  remarks: readonly string[],
  spec: RackSpec,
  first?: InstanceUnit,
): readonly TreeFile[] {
  const { kind, pathOf } = fluxSourcePaths(spec);
  const parts = [
    ...(first === undefined ? [] : [{ part: first, at: `${folder}/first`, said: [] }]),
    { part: unit, at: `${folder}/objects`, said: remarks },
  ];
  const kustomizations = parts.map(({ part: { minutes, ...part }, at }) => {
    // Deleting the folder must not delete data, so Flux leaves the objects running.
    const component = { isRetained: true, ...(minutes === undefined ? {} : { minutes }) } as const;
    return layerKustomization({ ...part, component }, pathOf(at), kind, 'tenants');
  });
  return [
    treeFile(`${folder}/kustomization.yaml`, [], [listOfResources(['flux.yaml'])]),
    treeFile(`${folder}/flux.yaml`, [], kustomizations),
    ...parts.map(({ part, at, said }) => treeFile(`${at}/objects.yaml`, said, part.objects)),
  ];
}
