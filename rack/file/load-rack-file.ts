import { resolve } from 'node:path';
import type { SourceLocation } from '../../core/fault.ts';
import type { Files } from '../../core/ports.ts';
import { mapPatches } from '../../core/rack-spec/map-patches.ts';
import { selectorProblem } from './classes/class-selector.ts';
import { invalidRackFileFault, parseRackDocument, type RackFile } from './parse-rack-file.ts';
import { loadPlatformValues } from './platform/load-platform-values.ts';
import { withPlatformPatches } from './platform/platform-patches.ts';
import { type RackDocument, readRackDocument } from './rack-document.ts';
import type { PatchText } from './validate-patches.ts';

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
  files: Pick<Files, 'readText'>,
): Promise<RackFile> {
  const { document, parsed } = parseCached(file, text);
  const invalidSelectors = selectorProblems(parsed);
  if (invalidSelectors.length > 0) throw invalidRackFileFault(file, invalidSelectors);
  const names = new Set<string>();
  mapPatches(parsed.spec, (patch) => {
    if (patch.file !== undefined) names.add(patch.file);
    return patch;
  });
  const texts = new Map<string, string | undefined>();
  for (const name of names) texts.set(name, await files.readText(resolve(directory, name)));

  const withValues = await loadPlatformValues(parsed.spec, directory, files);
  const problems = withValues.problems.map(({ path, message }) => ({ place: document.place(path), message }));
  const sources = new Map<string, PatchText>();
  const spec = mapPatches(withValues.spec, (patch, path) => {
    if (patch.file === undefined) {
      const { firstLine = 1 } = document.source([...path, 'inline']) ?? {};
      const { path: where } = document.place(path);
      sources.set(where, { file, lines: text.split('\n'), firstLine, path: where });
      return patch;
    }
    const content = texts.get(patch.file);
    if (content === undefined) {
      const message = `file ${patch.file} not found (paths are relative to the rack file)`;
      problems.push({ place: document.place([...path, 'file']), message });
    }
    sources.set(document.place(path).path, {
      file: patch.file,
      lines: (content ?? '').split('\n'),
      firstLine: 1,
      path: '',
    });
    return { ...patch, inline: content ?? '{}' };
  });
  if (problems.length === 0 && sources.size > 0) {
    // Imported lazily: it loads the full Talos config schema, which most rack files do not need.
    const { validatePatches } = await import('./validate-patches.ts');
    problems.push(...validatePatches(spec, sources, document.place));
  }
  if (problems.length > 0) throw invalidRackFileFault(file, problems);
  return { ...parsed, spec: withPlatformPatches(spec) };
}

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
