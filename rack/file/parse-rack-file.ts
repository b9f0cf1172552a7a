import { withClusterAgent } from '../../cluster/catalog/cluster-agent/with-cluster-agent.ts';
import { withNodeAgent } from '../../cluster/index.ts';
import type { SourceLocation } from '../../core/fault.ts';
import { rackSpecSchema } from '../../core/rack-spec/check-rack-spec.ts';
import { mapPatches } from '../../core/rack-spec/map-patches.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { boundMessage, describeIssue } from './describe-issue.ts';
import { platformProblems } from './platform/check-platform.ts';
import { withRequiredExtensions } from './platform/required-extensions.ts';
import { type RackDocument, readRackDocument } from './rack-document.ts';
import { invalidRackFileFault } from './rack-file-faults.ts';
import { respell } from './respell.ts';

/** A valid rack file, with a function that resolves a path to its location in the file. */
export interface RackFile {
  readonly file: string;
  readonly spec: RackSpec;
  /** For an air-gapped rack: the sources as they are written. Those in `spec` point at the rack's own registry. */
  readonly upstream?: Pick<RackSpec, 'platform' | 'flux'>;
  readonly place: (path: readonly PropertyKey[]) => SourceLocation;
  /** What is valid but may not be intended, for display. */
  readonly warnings?: readonly string[];
}

/**
 * Parses the text of a rack file. Throws `installer/rack-file-invalid` with every problem, each with line and path.
 * Does not read patch files or check class selectors; `loadRackFile` does.
 */
export const parseRackFile = (file: string, text: string): RackFile => parseRackDocument(readRackDocument(file, text));

/** Like `parseRackFile`, for a document that is already parsed as YAML. */
export function parseRackDocument(document: RackDocument): RackFile {
  const { file, place, problems, source } = document;
  if (problems.length > 0) throw invalidRackFileFault(file, problems);
  const spec = withRequiredExtensions(withClusterAgent(withNodeAgent(parseValues(document))));
  const platform = platformProblems(spec).map(({ path, message }) => ({ place: place(path), message }));
  if (platform.length > 0) throw invalidRackFileFault(file, platform);
  // Inline patches keep their source text, because Talos parses some scalars differently from a YAML 1.2 parser.
  const asWritten = mapPatches(spec, (patch, path) => {
    const written = patch.inline === undefined ? undefined : source([...path, 'inline']);
    return written === undefined ? patch : { ...patch, inline: written.text };
  });
  return { file, spec: asWritten, place };
}

/** Parses the values, again after each round of respelling, until they are valid or nothing is left to respell. */
function parseValues(document: RackDocument): RackSpec {
  const { values, file, place } = document;
  for (let round = 1; ; round += 1) {
    const parsed = rackSpecSchema.safeParse(values, { reportInput: true, error: boundMessage });
    if (parsed.success) return parsed.data;
    const problems = parsed.error.issues.flatMap(describeIssue);
    const respelled = round > maxRounds ? [] : problems.filter((problem) => respell(values, problem, document));
    if (respelled.length === 0)
      throw invalidRackFileFault(
        file,
        problems.map(({ path, message }) => ({ place: place(path), message })),
      );
  }
}

/** Each round can uncover further problems: of a value's type, then its format, then across keys. */
const maxRounds = 6;
