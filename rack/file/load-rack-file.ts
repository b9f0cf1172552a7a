import { isCozystack, withRegistrySecrets } from '../../cluster/index.ts';
import type { SourceLocation } from '../../core/fault.ts';
import { clusterSubnetProblems, defaultNodeMask } from '../../core/rack-spec/checks/cluster-subnet-problems.ts';
import { subnetsOf } from '../../core/rack-spec/rack-network.ts';
import { type RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { isInSubnet } from '../../core/values/ipv4.ts';
import { selectorProblem } from './classes/class-selector.ts';
import { desiredStateOf } from './desired-state.ts';
import { loadHostAccess } from './load-host-access.ts';
import { loadPatches } from './load-patches.ts';
import type { SecretSources } from './load-variables.ts';
import { parseRackDocument, type RackFile } from './parse-rack-file.ts';
import { loadPlatformValues } from './platform/load-platform-values.ts';
import { withPlatformPatches } from './platform/platform-patches.ts';
import { type RackDocument, readRackDocument } from './rack-document.ts';
import { invalidRackFileFault } from './rack-file-faults.ts';
import type { SourceFiles } from './read-source-text.ts';
import { withAirGap } from './with-air-gap.ts';

export interface RackFileSource {
  /** The file name as the operator gave it. */
  readonly file: string;
  readonly text: string;
  /** Directory that paths in the rack file are relative to. */
  readonly directory: string;
}

/**
 * Parses a rack file, loads its patch files, and validates each patch for each machine that it applies to. Throws
 * `installer/rack-file-invalid` with every problem and its location in the rack file or the patch file.
 */
export async function loadRackFile(
  { file, text, directory }: RackFileSource,
  files: SourceFiles,
  secrets: SecretSources = {},
): Promise<RackFile> {
  const { document, parsed } = parseCached(file, text);
  const invalidSelectors = selectorProblems(parsed);
  if (invalidSelectors.length > 0) throw invalidRackFileFault(file, invalidSelectors);
  const patched = await loadPatches({ parsed, document, directory }, files, secrets);
  const access = await loadHostAccess({ ...parsed, spec: patched.spec }, directory, files, secrets);
  const { spec, problems: ofValues } = await loadPlatformValues(withRegistrySecrets(access.spec), directory, files);
  const { problems: ofAgent = [], ...forAgent } =
    spec.clusterAgent === undefined ? {} : desiredStateOf(document.values, access.spec);
  const problems = [
    ...[...ofValues, ...ofAgent].map(({ path, message }) => ({ place: document.place(path), message })),
    ...patched.problems,
    ...access.problems,
  ];
  if (problems.length > 0) throw invalidRackFileFault(file, problems);
  // Imported lazily: it loads the full Talos config schema, which most rack files do not need. Placeholders for
  // missing secrets could not pass it.
  const findings =
    patched.sources.size === 0 || patched.missing.length > 0
      ? undefined
      : (await import('./validate-patches.ts')).validatePatches(spec, patched.sources, document.place);
  problems.push(...(findings?.problems ?? []));
  if (problems.length === 0 && patched.missing.length === 0) {
    const subnets = findings?.subnets ?? { ...spec.cluster, nodeMask: defaultNodeMask };
    for (const { key, message } of clusterSubnetProblems(spec, subnets))
      problems.push({ place: document.place(['cluster', key]), message: `${spec.cluster[key]} ${message}` });
  }
  if (problems.length > 0) throw invalidRackFileFault(file, problems);
  const warnings = [
    ...gatewayWarnings(spec),
    ...egressWarnings(spec),
    ...new Set([...patched.missing, ...access.missing]),
    ...(findings?.warnings ?? []),
  ];
  return withAirGap({ ...parsed, spec: { ...withPlatformPatches(spec), ...forAgent }, warnings });
}

const gatewayWarnings = (spec: RackSpec): string[] =>
  subnetsOf(spec).flatMap(({ subnet, gateway }) =>
    gateway === undefined || isInSubnet(gateway, subnet)
      ? []
      : `the gateway ${gateway} is outside ${subnet}, so machines get an on-link route to it`,
  );

const egressWarnings = (spec: RackSpec): string[] =>
  spec.egress !== undefined && isCozystack(spec)
    ? ['egress applies only to Talos: Cozystack installs its own Flux']
    : [];

interface Parsed {
  readonly file: string;
  readonly text: string;
  readonly document: RackDocument;
  readonly parsed: RackFile;
}

/** Caches the last parse. Watching commands reload the same text repeatedly, and 1,000 machines take about 0.3 s. */
let lastParsed: Parsed | undefined;

function parseCached(file: string, text: string): Parsed {
  if (lastParsed?.file !== file || lastParsed.text !== text) {
    const document = readRackDocument(file, text);
    lastParsed = { file, text, document, parsed: parseRackDocument(document) };
  }
  return lastParsed;
}

const selectorProblems = ({ spec, place }: RackFile): { place: SourceLocation; message: string }[] =>
  Object.entries(spec.classes ?? {}).flatMap(([name, { selector }]) => {
    const message = selector === undefined ? undefined : selectorProblem(selector);
    return message === undefined ? [] : [{ place: place(['classes', name, 'selector']), message }];
  });
