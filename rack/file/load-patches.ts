import { resolve } from 'node:path';
import type { SourceLocation } from '../../core/fault.ts';
import { renderPath } from '../../core/rack-spec/check-rack-spec.ts';
import type { Encryption } from '../../core/rack-spec/keys/encryption.ts';
import { mapPatches } from '../../core/rack-spec/map-patches.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { SecretText } from '../../core/values/secret-text.ts';
import { fillVariables, markDecryptedValues, placeholder } from '../../talos/index.ts';
import { decryptSource, loadVariables, type SecretSources } from './load-variables.ts';
import type { RackFile } from './parse-rack-file.ts';
import { type PatchText, placeInPatch } from './patch-text.ts';
import type { RackDocument } from './rack-document.ts';
import { readSourceText, type SourceFiles } from './read-source-text.ts';

interface Problem {
  readonly place: SourceLocation;
  readonly message: string;
}

interface LoadedPatches {
  readonly spec: RackSpec;
  /** Keyed by the patch's path in the rack file. */
  readonly sources: ReadonlyMap<string, PatchText>;
  readonly problems: readonly Problem[];
  /** Secrets that were allowed to be missing, for display. */
  readonly missing: readonly string[];
}

/**
 * Reads, decrypts and fills in the patches of a rack file. Each patch keeps its text as written in `inline`, which is
 * what plans and the journal hash. Text with secrets goes into `filled`.
 */
export async function loadPatches(
  { parsed, document, directory }: { parsed: RackFile; document: RackDocument; directory: string },
  files: SourceFiles,
  secrets: SecretSources,
): Promise<LoadedPatches> {
  const texts = await readPatchFiles(parsed.spec, directory, files, secrets);
  const lookUp = await loadVariables(parsed, directory, files, secrets);
  const problems: Problem[] = [];
  const missing = new Set<string>();
  const valueOf = (name: string) => {
    const value = lookUp(name);
    if (value || !secrets.allowsMissing) return value;
    missing.add(`\${${name}} is unset`);
    return placeholder;
  };
  const sources = new Map<string, PatchText>();
  const spec = mapPatches(parsed.spec, (patch, path) => {
    const { file, inline } = patch;
    // `parseRackDocument` has replaced every inline patch by its source text.
    const read = file === undefined ? { written: inline as string, plain: inline as string } : texts.get(file);
    if (read === undefined) {
      const message = `file ${file} not found (paths are relative to the rack file)`;
      problems.push({ place: document.place([...path, 'file']), message });
      return patch;
    }
    const source: PatchText =
      file === undefined
        ? {
            file: document.file,
            lines: document.lines,
            firstLine: 1,
            ...document.source([...path, 'inline']),
            path: renderPath(path),
          }
        : { file, lines: read.written.split('\n'), firstLine: 1, path: '' };
    sources.set(renderPath(path), source);
    if (read.plain === undefined) missing.add(`${file} could not be decrypted and is left out`);
    const filled = fillVariables(read.plain ?? 'machine: {}', valueOf);
    problems.push(
      ...filled.problems.map(({ line, message }) => ({ place: placeInPatch({ path: '', line }, source), message })),
    );
    if (filled.text === read.written) return { ...patch, inline: read.written };
    if (path.includes('maintenanceConfig'))
      problems.push({
        place: document.place(path),
        message: 'is sent over plain HTTP, so it cannot use variables or sops',
      });
    return { ...patch, inline: read.written, filled: new SecretText(filled.text) };
  });
  const withPassphrase = <Owner extends { encryption?: Encryption | undefined }>(
    owner: Owner,
    path: readonly PropertyKey[],
  ) => {
    const { encryption } = owner;
    if (encryption?.passphrase === undefined) return owner;
    const value = valueOf(encryption.passphrase.slice(2, -1)) ?? '';
    const message = `uses ${encryption.passphrase}, which is unset or empty; set it in the environment or in variablesFile`;
    // An inherited passphrase is reported at its class.
    if (value === '' && document.source([...path, 'encryption']) !== undefined)
      problems.push({ place: document.place([...path, 'encryption', 'passphrase']), message });
    return { ...owner, encryption: { ...encryption, filled: new SecretText(value) } };
  };
  const classes = Object.entries(spec.classes ?? {}).map(
    ([name, one]) => [name, withPassphrase(one, ['classes', name])] as const,
  );
  const machines = spec.machines.map((one, at) => withPassphrase(one, ['machines', at]));
  return {
    spec: { ...spec, ...(spec.classes && { classes: Object.fromEntries(classes) }), machines },
    sources,
    problems,
    missing: [...missing],
  };
}

async function readPatchFiles(spec: RackSpec, directory: string, files: SourceFiles, secrets: SecretSources) {
  const names = new Set<string>();
  mapPatches(spec, (patch) => {
    if (patch.file !== undefined) names.add(patch.file);
    return patch;
  });
  const texts = new Map<string, { readonly written: string; readonly plain: string | undefined }>();
  for (const name of names) {
    const path = resolve(directory, name.replaceAll('\\', '/'));
    const written = await readSourceText(path, name, files);
    if (written === undefined) continue;
    const plain = await decryptSource({ path, name, text: written }, secrets);
    if (plain !== undefined && plain !== written) markDecryptedValues(written, plain);
    texts.set(name, { written, plain });
  }
  return texts;
}
