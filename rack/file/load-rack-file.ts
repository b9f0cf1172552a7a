import { resolve } from 'node:path';
import type { Place } from '../../core/fault.ts';
import type { Files } from '../../core/ports.ts';
import { mapPatches } from '../../core/rack-spec/map-patches.ts';
import { selectorProblem } from './classes/class-selector.ts';
import type { PatchText } from './judge-patches.ts';
import { parseRackDocument, type RackFile, refusal } from './parse-rack-file.ts';
import { loadPlatformValues } from './platform/load-platform-values.ts';
import { withPlatformPatches } from './platform/platform-patches.ts';
import { type RackDocument, readRackDocument } from './rack-document.ts';

export interface RackFileSource {
  /** As the operator calls it. */
  readonly file: string;
  readonly text: string;
  /** Folder that paths in the rack file are relative to. */
  readonly directory: string;
}

/**
 * Parses a rack file together with the files of its patches, and judges each patch for each machine that gets it. Fault
 * `installer/rack-file-invalid` with every problem, each with its place, in the rack file or in the patch's own file.
 */
export async function loadRackFile(
  { file, text, directory }: RackFileSource,
  files: Pick<Files, 'readText'>,
): Promise<RackFile> {
  const { document, parsed } = parseOnce(file, text);
  const unclear = selectorProblems(parsed);
  if (unclear.length > 0) throw refusal(file, unclear);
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
      const message = `there is no file ${patch.file}; allowed: a file beside the rack file`;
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
    // It brings all that is known of Talos' config, which most rack files do without.
    const { judgePatches } = await import('./judge-patches.ts');
    problems.push(...judgePatches(spec, sources, document.place));
  }
  if (problems.length > 0) throw refusal(file, problems);
  return { ...parsed, spec: withPlatformPatches(spec) };
}

interface Parsed {
  readonly file: string;
  readonly text: string;
  readonly document: RackDocument;
  readonly parsed: RackFile;
}

/** Whoever keeps an eye on a rack reads the same text again and again, and a thousand machines take a third of a second. */
let last: Parsed | undefined;

function parseOnce(file: string, text: string): Parsed {
  if (last?.file !== file || last.text !== text) {
    const document = readRackDocument(file, text);
    last = { file, text, document, parsed: parseRackDocument(document) };
  }
  return last;
}

const selectorProblems = ({ spec, place }: RackFile): { place: Place; message: string }[] =>
  Object.entries(spec.classes ?? {}).flatMap(([name, { selector }]) => {
    const message = selector === undefined ? undefined : selectorProblem(selector);
    return message === undefined ? [] : [{ place: place(['classes', name, 'selector']), message }];
  });
