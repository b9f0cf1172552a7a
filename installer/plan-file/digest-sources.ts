import { dirname, relative, resolve } from 'node:path';
import { sha256Hex } from '../../core/journal/journal.ts';
import type { Files } from '../../core/ports.ts';
import { mapPatches } from '../../core/rack-spec/map-patches.ts';
import { loadRackFile } from '../../rack/file/load-rack-file.ts';
import { readRackDocument } from '../../rack/file/rack-document.ts';

/**
 * SHA-256 of what the user wrote: the rack file's values, and the text of each file that it loads or that `others`
 * names. It does not depend on comments, schema defaults or the location of the checkout.
 */
export async function digestSources(
  path: string,
  others: readonly string[],
  files: Pick<Files, 'readText'>,
): Promise<string> {
  const directory = dirname(path);
  const text = (await files.readText(path)) ?? '';
  const texts = new Map<string, string | undefined>();
  const readText = async (one: string) => {
    const content = await files.readText(one);
    texts.set(one, content?.replaceAll('\r\n', '\n'));
    return content;
  };
  // Secrets are no part of the digest, so they need not be available.
  const { spec } = await loadRackFile({ file: path, text, directory }, { readText }, { allowsMissing: true });
  for (const name of others) await readText(resolve(directory, name));
  // Talos reads some scalars of an inline patch differently from YAML 1.2, so their source text counts too.
  const inline: string[] = [];
  mapPatches(spec, (patch) => {
    if (typeof patch.inline === 'string') inline.push(patch.inline.replaceAll('\r\n', '\n'));
    return patch;
  });
  const contents = [...texts]
    .toSorted(([one], [other]) => (relative(directory, one) < relative(directory, other) ? -1 : 1))
    .map(([, content]) => content);
  return sha256Hex(JSON.stringify([readRackDocument(path, text).values, contents, inline]));
}
