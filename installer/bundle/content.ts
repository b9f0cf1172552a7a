import { z } from 'zod';
import type { Content, Descriptor, Entry } from '../../core/oci-content.ts';
import { parseImageReference } from '../../core/values/image-reference.ts';
import { parseReference } from '../preflight/probes/probe-image.ts';

export const descriptorSchema = z.object({
  mediaType: z.string().regex(/^[\w.+/-]+$/),
  digest: z.string().regex(/^sha256:[0-9a-f]{64}$/),
  size: z.int().nonnegative(),
});

export const entrySchema = z.object({
  name: z.string(),
  root: descriptorSchema,
  blobs: z.array(descriptorSchema),
  lacks: z.array(z.string()),
});

export interface Name {
  readonly host: string;
  readonly repository: string;
  readonly tag: string | undefined;
  readonly digest: string | undefined;
}

/** Splits a reference as containerd does: `nginx` is `docker.io/library/nginx:latest`. */
export function parseName(reference: string): Name {
  const { host, repository } = parseReference(reference);
  const { tag, digest } = parseImageReference(reference) ?? {};
  return {
    host,
    repository: host === 'docker.io' && !repository.includes('/') ? `library/${repository}` : repository,
    tag: tag ?? (digest === undefined ? 'latest' : undefined),
    digest,
  };
}

/** The name of a reference's entry. */
export function entryNameOf(reference: string): string {
  const { host, repository, tag, digest = '' } = parseName(reference);
  return `${host}/${repository}${tag === undefined ? `@${digest}` : `:${tag}`}`;
}

/** Finds what a pull of this reference would get. A digest takes precedence over a tag. */
export function findEntry(entries: readonly Entry[], reference: string): Entry | undefined {
  const [{ digest }, name] = [parseName(reference), entryNameOf(reference)];
  return entries.find((entry) => (digest === undefined ? entry.name === name : entry.root.digest === digest));
}

/** Adds entries. One whose tag moves is kept under its digest, because a running pod may name it so. */
export function mergeEntries(existing: readonly Entry[], added: readonly Entry[]): Entry[] {
  const merged = new Map(existing.map((entry) => [entry.name, entry]));
  for (const entry of added) {
    const old = merged.get(entry.name);
    if (old?.root.digest === entry.root.digest) {
      const lacks = entry.lacks.filter((architecture) => old.lacks.includes(architecture));
      merged.set(entry.name, { ...entry, blobs: blobsOf([old, entry]), lacks });
      continue;
    }
    merged.set(entry.name, entry);
    if (old === undefined) continue;
    const { host, repository } = parseName(old.name);
    const name = `${host}/${repository}@${old.root.digest}`;
    merged.set(name, { ...old, name });
  }
  return [...merged.values()];
}

/** Lists each blob of these entries once. */
export const blobsOf = (entries: readonly Pick<Entry, 'blobs'>[]): Descriptor[] => [
  ...new Map(entries.flatMap(({ blobs }) => blobs).map((blob) => [blob.digest, blob])).values(),
];

export const sizeOf = (blobs: readonly Descriptor[]): number => blobs.reduce((sum, { size }) => sum + size, 0);

/** Reads each blob from the first source that has it. Later entries replace earlier ones of the same name. */
export const combineContent = (all: readonly Content[]): Content => ({
  entries: all.reduce<Entry[]>((merged, { entries }) => mergeEntries(merged, entries), []),
  has: (digest) => all.some((one) => one.has(digest)),
  async *stream(digest, ...range) {
    yield* all.find((one) => one.has(digest))?.stream(digest, ...range) ?? [];
  },
});
