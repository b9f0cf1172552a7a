import { isMap, isScalar, isSeq, type Node } from 'yaml';
import {
  type ClusterSubnets,
  clusterSubnetProblems,
  defaultNodeMask,
} from '../../../core/rack-spec/checks/cluster-subnet-problems.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type ConfigDocument, type ConfigProblem, pairOf, textOf, titleOf } from '../../document/config-document.ts';
import { contractOf, type TalosContract } from '../../document/talos-contract.ts';
import type { ConfigPatch, PatchLayers } from '../../patch/apply-patches.ts';
import { parsePatch } from '../../patch/parse-patch.ts';
import { findRuntimeProblems, validateDocuments } from '../../validate/validate-config.ts';
import { type BuiltInComponents, builtInComponentsOf } from '../documents/built-in-components.ts';
import type { MachineConfigRequest } from '../machine-config-request.ts';
import { findMinimalContradictions } from '../minimal/minimal-contradictions.ts';
import { placeholderRequest } from '../placeholder-request.ts';
import { orderedPatches } from './config-patches.ts';
import { findContradictions } from './managed-settings.ts';
import { type PatchedConfig, patchConfig, patchFittingConfig } from './patch-config.ts';
import { clusterNetworkPlaces, readSetting, readTexts } from './read-settings.ts';

/** A rejected rack file patch, with the location and the problem. */
export interface RefusedPatch {
  readonly layer: keyof PatchLayers;
  /** Index in its layer. */
  readonly index: number;
  readonly path: string;
  /** 1-based line in the patch text. */
  readonly line?: number;
  readonly message: string;
}

/** The outcome of a machine's patches. */
export interface PatchReport {
  readonly refused: readonly RefusedPatch[];
  /** The newest config layout that the patches fit. */
  readonly form: TalosContract;
  readonly components: BuiltInComponents;
  readonly subnets: ClusterSubnets;
}

/**
 * Validates a machine's patches without needing the machine. Rejects a patch that Talos cannot apply. Then validates the
 * result of all patches, against Talos' rules and the rack file's keys, and reports each problem once, at the patch that
 * introduced it. Never quotes a value.
 */
export function checkPatches(spec: RackSpec, machine: MachineSpec): PatchReport {
  const request = placeholderRequest(spec, machine);
  const patches = orderedPatches(spec, machine);
  const config = patchFittingConfig(request, patches);
  const { form, documents } = config;
  const generated = patchConfig(request, [], form);
  const problemsOf = (one: PatchedConfig) => findProblems(one.documents, generated.documents, request);
  const refuse = (at: number, place: { path: string; line?: number | undefined }, message: string): RefusedPatch[] => {
    const { layer, index } = patches[at] ?? {};
    if (layer === undefined || index === undefined) return [];
    return [{ layer, index, path: place.path, ...(place.line === undefined ? {} : { line: place.line }), message }];
  };
  const refused = config.refused.flatMap(({ index, place, message }) => refuse(index, place, message));
  const problems = problemsOf(config);
  if (problems.length > 0) {
    const keysBefore = patches.map(
      (_, at) => new Set(problemsOf(patchConfig(request, patches.slice(0, at), form)).map(keyOf)),
    );
    for (const problem of problems) {
      const at = keysBefore.findLastIndex((keys) => !keys.has(keyOf(problem)));
      refused.push(...refuse(at, placeIn(patches[at], problem), `${problem.document}: ${problem.message}`));
    }
  }
  return { refused, form, components: builtInComponentsOf(documents, machine), subnets: subnetsIn(documents) };
}

const keyOf = ({ document, path, message }: ConfigProblem): string => JSON.stringify([document, path, message]);

function findProblems(
  documents: readonly ConfigDocument[],
  generated: readonly ConfigDocument[],
  request: MachineConfigRequest,
): readonly ConfigProblem[] {
  const { spec, machine } = request;
  const contradictions =
    spec.configBase === 'minimal'
      ? findMinimalContradictions(documents, request)
      : findContradictions(generated, { spec, machine, documents });
  // Talos' rules would only describe the same mistake again, in terms of values that the operator never wrote.
  if (contradictions.length > 0) return contradictions;
  const minor = contractOf(spec.talos.version);
  const invalid = [...validateDocuments(documents, { minor }), ...findRuntimeProblems(documents, minor)];
  return invalid.length > 0 ? invalid : movedSubnetProblems(documents, spec);
}

/** Subnets that no patch has changed are checked, and reported, as keys of the rack file. */
function movedSubnetProblems(documents: readonly ConfigDocument[], spec: RackSpec): ConfigProblem[] {
  const subnets = subnetsIn(documents);
  const moved = (['podSubnet', 'serviceSubnet'] as const).filter((key) => subnets[key] !== spec.cluster[key]);
  if (moved.length === 0) return [];
  return clusterSubnetProblems(spec, subnets).map(({ key, message }) => {
    const [{ document, path } = { document: 'main', path: '' }] = readSetting(
      documents,
      clusterNetworkPlaces[`${key}s`],
    );
    return { document, path, message };
  });
}

function subnetsIn(documents: readonly ConfigDocument[]): ClusterSubnets {
  const read = (key: keyof typeof clusterNetworkPlaces) => readTexts(documents, clusterNetworkPlaces[key]);
  const isIpv4 = (text: string) => !text.includes(':');
  return {
    // Without a list, Talos uses its own defaults.
    podSubnet: read('podSubnets').find(isIpv4) ?? '10.244.0.0/16',
    serviceSubnet: read('serviceSubnets').find(isIpv4) ?? '10.96.0.0/12',
    nodeMask: read('allocatesNodeCidrs').includes('false') ? undefined : Number(read('nodeMask')[0] ?? defaultNodeMask),
  };
}

/** Finds the line of the patch that sets a config path, or its nearest ancestor. */
function placeIn(patch: ConfigPatch | undefined, { document, path }: ConfigProblem) {
  const parsed = parsePatch(patch?.text ?? '');
  const documents = 'documents' in parsed ? parsed.documents : [];
  const found = documents.find((one) => titleOf(one) === document) ?? documents[0];
  let node: unknown = found?.root;
  let at: Node | undefined = found?.root;
  for (const [step] of path.matchAll(/\[\d+\]|[^.[]+/g)) {
    if (isSeq(node)) {
      // Lists are appended to, so an index in the config can be beyond the patch's own items.
      node = node.items[Number(step.slice(1, -1))] ?? (node.items.length === 1 ? node.items[0] : undefined);
      at = (node as Node | undefined) ?? at;
    } else {
      const pair = isMap(node) ? pairOf(node, step) : undefined;
      if (isScalar(pair?.key) && textOf(pair.key) === step) at = pair.key;
      node = pair?.value;
    }
  }
  return { path, line: found?.lineOf(at) };
}
