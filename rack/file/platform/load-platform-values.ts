import { resolve } from 'node:path';
import { parse } from 'yaml';
import type { Files } from '../../../core/ports.ts';
import { pinnedDigests } from '../../../core/rack-spec/keys/platform.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';

/** The rack file with what the files of `platform.values` and `platform.pins` hold, and what is wrong with those. */
export async function loadPlatformValues(
  spec: RackSpec,
  directory: string,
  files: Pick<Files, 'readText'>,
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
    const message = `${file} is not there, or has more than digests; allowed: an empty file, or what \`rackwright platform pin\` wrote`;
    if (data === undefined) problems.push({ path: ['platform', 'pins', 'file'], message });
    loaded.pins = { file, digests: { ...data, ...digests } };
  }
  return { spec: { ...spec, platform: loaded }, problems };
}

/** The values of a file, or what is wrong with it. */
async function readValues(
  path: string,
  name: string,
  files: Pick<Files, 'readText'>,
): Promise<Record<string, unknown> | string> {
  const text = await files.readText(path);
  if (text === undefined) return `there is no file ${name}; allowed: a file beside the rack file`;
  try {
    const values: unknown = parse(text) ?? {};
    if (typeof values === 'object' && !Array.isArray(values)) return values as Record<string, unknown>;
    return `${name} holds no map; allowed: Helm values as in the values.yaml of the chart`;
  } catch (thrown) {
    return `${name} is no YAML: ${(thrown as Error).message.split('\n')[0]}`;
  }
}
