import { resolve } from 'node:path';
import { pinnedDigests } from '../../../core/rack-spec/keys/platform.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { readYaml } from '../../../talos/index.ts';
import { readSourceText, type SourceFiles } from '../read-source-text.ts';

/** Loads the files named in `platform.values` and `platform.pins` into the spec, and returns any problems with them. */
export async function loadPlatformValues(
  spec: RackSpec,
  directory: string,
  files: SourceFiles,
): Promise<{ spec: RackSpec; problems: readonly { path: readonly string[]; message: string }[] }> {
  const { platform } = spec;
  if (platform === undefined) return { spec, problems: [] };
  const problems: { path: string[]; message: string }[] = [];
  const values: Record<string, Record<string, unknown>> = {};
  for (const [id, given] of Object.entries(platform.values)) {
    const read = typeof given === 'string' ? await readValues(resolve(directory, given), given, files) : given;
    if (typeof read === 'string') problems.push({ path: ['platform', 'values', id], message: read });
    else values[id] = read;
  }
  const loaded = { ...platform, values };
  if (platform.pins !== undefined) {
    const { file, digests } = platform.pins;
    const { data } = pinnedDigests.safeParse(await readValues(resolve(directory, file), file, files));
    const message = `${file} is missing or contains something other than digests; allowed: an empty file, or the output of \`rackwright platform pin\``;
    if (data === undefined) problems.push({ path: ['platform', 'pins', 'file'], message });
    loaded.pins = { file, digests: { ...data, ...digests } };
  }
  return { spec: { ...spec, platform: loaded }, problems };
}

/** Reads a values file. Returns its values, or a message if it is missing or invalid. */
async function readValues(path: string, name: string, files: SourceFiles): Promise<Record<string, unknown> | string> {
  const text = await readSourceText(path, name, files);
  if (text === undefined) return `file ${name} not found (paths are relative to the rack file)`;
  const { documents, problem } = readYaml(text, 'core');
  if (problem !== undefined) return `${name} ${problem.message} (line ${problem.line})`;
  const values: unknown = documents[0]?.toJS() ?? {};
  if (documents.length <= 1 && typeof values === 'object' && !Array.isArray(values))
    return values as Record<string, unknown>;
  return `${name} is not a YAML mapping; allowed: Helm values, as in the chart's values.yaml`;
}
