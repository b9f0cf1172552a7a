import { withNodeAgent } from '../../cluster/index.ts';
import type { SourceLocation } from '../../core/fault.ts';
import { rackSpecSchema } from '../../core/rack-spec/check-rack-spec.ts';
import { mapPatches } from '../../core/rack-spec/map-patches.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { describeIssue } from './describe-issue.ts';
import { platformProblems } from './platform/check-platform.ts';
import { withRequiredExtensions } from './platform/required-extensions.ts';
import { type RackDocument, readRackDocument } from './rack-document.ts';
import { rackFileInvalid } from './rack-file-faults.ts';

/** A valid rack file, with a function that resolves a path to its location in the file. */
export interface RackFile {
  readonly file: string;
  readonly spec: RackSpec;
  readonly place: (path: readonly PropertyKey[]) => SourceLocation;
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
  const parsed = rackSpecSchema.safeParse(document.values);
  if (!parsed.success) {
    throw invalidRackFileFault(
      file,
      parsed.error.issues
        .flatMap((issue) => describeIssue(issue))
        .map(({ path, message }) => ({ place: place(path), message })),
    );
  }
  const spec = withRequiredExtensions(withNodeAgent(parsed.data));
  const platform = platformProblems(spec).map(({ path, message }) => ({ place: place(path), message }));
  if (platform.length > 0) throw invalidRackFileFault(file, platform);
  // Inline patches keep their source text, because Talos parses some scalars differently from a YAML 1.2 parser.
  const asWritten = mapPatches(spec, (patch, path) => {
    const written = patch.inline === undefined ? undefined : source([...path, 'inline']);
    return written === undefined ? patch : { ...patch, inline: written.text };
  });
  return { file, spec: asWritten, place };
}

/**
 * Builds the `installer/rack-file-invalid` fault. Also used when the hardware contradicts the rack file, such as a
 * selector that matches two disks.
 */
export function invalidRackFileFault(file: string, problems: readonly { place: SourceLocation; message: string }[]) {
  const lines = problems.map(({ place, message }) => {
    const position = [place.file, place.line, place.column].filter((part) => part !== undefined).join(':');
    return `${position}${place.path === '' ? '' : ` ${place.path}`}: ${message}`;
  });
  return rackFileInvalid({ file, problems: lines }, { places: problems.map(({ place }) => place) });
}
