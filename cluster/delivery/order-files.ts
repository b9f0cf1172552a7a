import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Applied, layerKustomization } from './layer-kustomization.ts';
import { inSource, listOfResources, type TreeFile, treeFile } from './tree-file.ts';

/** A tenant or service as a self-contained folder for the Flux repository. No other file there needs to change. */
export interface Order {
  readonly folder: string;
  readonly files: readonly TreeFile[];
  /** The folder of its tenant, which must exist. */
  readonly within?: string;
  /** Notes for the operator. */
  readonly remarks: readonly string[];
}

interface Ordered extends Omit<Applied, 'component'> {
  /** Readiness timeout in minutes. Defaults to 10. */
  readonly minutes?: number;
}

/**
 * Renders the files of a tenant or service, and of its prerequisite `first`. The objects are one folder deeper than
 * Flux discovers by itself: their CRDs may not exist yet, which would block everything next to them.
 */
export function orderFiles(
  ordered: Ordered,
  folder: string,
  remarks: readonly string[],
  spec: RackSpec,
  first?: Ordered,
): readonly TreeFile[] {
  const { kind, pathOf } = inSource(spec);
  const parts = [
    ...(first === undefined ? [] : [{ part: first, at: `${folder}/first`, said: [] }]),
    { part: ordered, at: `${folder}/objects`, said: remarks },
  ];
  const kustomizations = parts.map(({ part: { minutes, ...part }, at }) => {
    // Deleting the folder must not delete data, so Flux leaves the objects running.
    const component = { isKept: true, ...(minutes === undefined ? {} : { minutes }) } as const;
    return layerKustomization({ ...part, component }, pathOf(at), kind, 'tenants');
  });
  return [
    treeFile(`${folder}/kustomization.yaml`, [], [listOfResources(['flux.yaml'])]),
    treeFile(`${folder}/flux.yaml`, [], kustomizations),
    ...parts.map(({ part, at, said }) => treeFile(`${at}/objects.yaml`, said, part.objects)),
  ];
}
