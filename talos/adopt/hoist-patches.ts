import { isMap, type Node, type YAMLMap } from 'yaml';
import { shapeBelow } from '../diff/config-values.ts';
import { cloneNode } from '../document/clone-node.ts';
import { type ConfigDocument, identityOf, pairOf } from '../document/config-document.ts';
import { documentShape, fieldsOf } from '../document/config-fields.ts';
import type { Shape } from '../document/field-shape.ts';
import type { TalosContract } from '../document/talos-contract.ts';
import { MergeError } from '../patch/merge-error.ts';
import { mergeMapping } from '../patch/merge-node.ts';
import { entriesOf, fingerprintOf, mapOf } from './patch-nodes.ts';

export type Patch = readonly ConfigDocument[];

export interface HoistOptions {
  readonly minor: TalosContract;
  /** Whether a value, given as its fingerprint, may move to the shared patch. */
  readonly isShareable: (fingerprint: string) => boolean;
}

/** Kinds whose documents Talos uses in order, so that they can move only together. */
const orderedKinds = new Set(['KubeAuthorizerConfig', 'LinkAliasConfig', 'KubeAdmissionControlConfig']);
const identityKeys = new Set(['apiVersion', 'kind']);

/** Splits patches into what they share and what remains of each, so that applying both in turn equals the original. */
export function hoistPatches(patches: readonly Patch[], options: HoistOptions): { shared: Patch; rests: Patch[] } {
  const shared: ConfigDocument[] = [];
  let rests = [...patches];
  for (const document of patches[0] ?? []) {
    const isSame = (one: ConfigDocument) => identityOf(one) === identityOf(document);
    const roots = patches.map((patch) => patch.find(isSame)?.root);
    const parts = isMovable(document, patches) ? splitDocument(document, roots, options) : undefined;
    if (parts?.shared === undefined) continue;
    const withRoot = (root: Node | undefined) => (isMap(root) ? [{ ...document, root } as ConfigDocument] : []);
    shared.push(...withRoot(parts.shared));
    rests = rests.map((patch, at) => patch.flatMap((one) => (isSame(one) ? withRoot(parts.rests[at]) : one)));
  }
  return { shared, rests };
}

function isMovable({ kind }: ConfigDocument, patches: readonly Patch[]): boolean {
  if (!orderedKinds.has(kind)) return true;
  const textOf = (patch: Patch) => patch.flatMap((one) => (one.kind === kind ? fingerprintOf(one.root) : [])).join();
  return new Set(patches.map(textOf)).size === 1;
}

interface Parts {
  readonly shared: Node | undefined;
  readonly rests: readonly (Node | undefined)[];
}

/** A named document, such as a link or a volume, is easier to read in one piece. */
function splitDocument(
  { kind, name }: ConfigDocument,
  roots: readonly (Node | undefined)[],
  options: HoistOptions,
): Parts {
  const { shared, rests } = split(roots, name === '' ? documentShape(options.minor, kind) : undefined, options);
  if (kind === '' || !isMap(shared)) return { shared, rests };
  const identity = entriesOf(shared).filter(([key]) => identityKeys.has(key));
  return { shared, rests: rests.map((rest) => (isMap(rest) ? mapOf([...identity, ...entriesOf(rest)]) : rest)) };
}

function split(nodes: readonly (Node | undefined)[], shape: Shape | undefined, options: HoistOptions): Parts {
  const unshared = { shared: undefined, rests: nodes };
  const [first] = nodes;
  if (first === undefined || nodes.includes(undefined)) return unshared;
  const fingerprint = fingerprintOf(first);
  if (nodes.every((one) => fingerprintOf(one) === fingerprint) && options.isShareable(fingerprint))
    return { shared: first, rests: nodes.map(() => undefined) };
  const maps = nodes.filter((one) => isMap(one) && !one.has('$patch')) as YAMLMap[];
  if (maps.length < nodes.length || !isSplittable(shape, options.minor)) return unshared;

  const parts = new Map(
    entriesOf(first as YAMLMap).map(([key]) => {
      const values = maps.map((map) => pairOf(map, key)?.value as Node | undefined);
      return [key, split(values, shapeBelow(shape, key, options.minor), options)] as const;
    }),
  );
  const shared = mapIfAny([...parts].map(([key, one]) => [key, one.shared]));
  const rests = maps.map((map, at) =>
    mapIfAny(entriesOf(map).map(([key, value]) => [key, parts.has(key) ? parts.get(key)?.rests[at] : value])),
  );
  const isExact =
    shared !== undefined && rests.every((rest, at) => mergesTo(maps[at], { shared, rest, shape }, options));
  return isExact ? { shared, rests } : unshared;
}

/** Free-form values merge by their runtime types, so they stay whole. */
const isSplittable = (shape: Shape | undefined, minor: TalosContract): boolean =>
  shape?.isReplaced === false &&
  (shape.kind === 'table' || (shape.kind === 'mapping' && !fieldsOf(minor, shape.type).has('*')));

function mapIfAny(entries: readonly (readonly [string, Node | undefined])[]): YAMLMap | undefined {
  const present = entries.flatMap(([key, value]) => (value === undefined ? [] : [[key, value] as const]));
  return present.length === 0 ? undefined : mapOf(present);
}

/** Talos resets some fields of a mapping whenever a later patch touches it, so not every split can be merged again. */
function mergesTo(
  original: YAMLMap | undefined,
  { shared, rest, shape }: { shared: YAMLMap; rest: YAMLMap | undefined; shape: Shape | undefined },
  { minor }: HoistOptions,
): boolean {
  if (rest === undefined || shape?.kind !== 'mapping') return true;
  const merged = cloneNode(shared);
  try {
    mergeMapping(merged, cloneNode(rest), shape, minor);
  } catch (thrown) {
    if (thrown instanceof MergeError) return false;
    throw thrown;
  }
  return fingerprintOf(merged) === fingerprintOf(original);
}
