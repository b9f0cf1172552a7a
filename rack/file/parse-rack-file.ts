import { withNodeAgent } from '../../cluster/index.ts';
import type { Place } from '../../core/fault.ts';
import { rackSpecSchema } from '../../core/rack-spec/check-rack-spec.ts';
import { mapPatches } from '../../core/rack-spec/map-patches.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { describeIssue } from './describe-issue.ts';
import { platformProblems } from './platform/check-platform.ts';
import { withNeededExtensions } from './platform/needed-extensions.ts';
import { type RackDocument, readRackDocument } from './rack-document.ts';
import { rackFileInvalid } from './rack-file-faults.ts';

/** A rack file that holds together, and a way to say where in it something stands. */
export interface RackFile {
  readonly file: string;
  readonly spec: RackSpec;
  readonly place: (path: readonly PropertyKey[]) => Place;
}

/**
 * Parses the text of a rack file. Fault `installer/rack-file-invalid` with every problem, each with line and path.
 * Patches in files of their own are not read, and selectors of classes not judged: `loadRackFile` does that.
 */
export const parseRackFile = (file: string, text: string): RackFile => parseRackDocument(readRackDocument(file, text));

/** The same for a text that was read as YAML. */
export function parseRackDocument(document: RackDocument): RackFile {
  const { file, place, problems, source } = document;
  if (problems.length > 0) throw refusal(file, problems);
  const parsed = rackSpecSchema.safeParse(document.values);
  if (!parsed.success) {
    throw refusal(
      file,
      parsed.error.issues
        .flatMap((issue) => describeIssue(issue))
        .map(({ path, message }) => ({ place: place(path), message })),
    );
  }
  const spec = withNeededExtensions(withNodeAgent(parsed.data));
  const platform = platformProblems(spec).map(({ path, message }) => ({ place: place(path), message }));
  if (platform.length > 0) throw refusal(file, platform);
  // Talos reads other things from some texts than a YAML reader of today does: it gets them as they were written.
  const asWritten = mapPatches(spec, (patch, path) => {
    const written = patch.inline === undefined ? undefined : source([...path, 'inline']);
    return written === undefined ? patch : { ...patch, inline: written.text };
  });
  return { file, spec: asWritten, place };
}

/** A rack file that the machines themselves contradict, such as a selector that fits two disks: same shape of fault. */
export function refusal(file: string, problems: readonly { place: Place; message: string }[]) {
  const lines = problems.map(({ place, message }) => {
    const elsewhere = place.file === file ? '' : `${place.file}, `;
    const where =
      place.line === undefined ? elsewhere : `${elsewhere}line ${place.line}, column ${place.column ?? 1}: `;
    return `${where}${place.path === '' ? '' : `${place.path}: `}${message}`;
  });
  return rackFileInvalid({ file, problems: lines }, { places: problems.map(({ place }) => place) });
}
