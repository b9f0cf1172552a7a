import { buffer } from 'node:stream/consumers';
import { Fault } from '../../../core/fault.ts';
import type { Content, Descriptor, Entry } from '../../../core/oci-content.ts';
import type { Files } from '../../../core/ports.ts';
import { digestOf } from '../../artifact/encode-artifact.ts';
import { bundleCorrupt, bundleMissing } from '../bundle-faults.ts';
import { maxManifestBytes, walkEntry } from '../manifests.ts';
import { type BundleFacts, parseIndex, signatureMember } from './bundle-index.ts';
import { blobPath, type Layout, openLayout } from './open-layout.ts';

export interface Bundle extends Content {
  readonly path: string;
  readonly facts: BundleFacts;
  readonly index: Buffer;
  readonly signature: Buffer | undefined;
  close(): Promise<void>;
}

/**
 * Opens a bundle or another OCI layout in place. It checks the manifests, and that every blob is present in full;
 * `verifyBundle` hashes the rest. Faults: `installer/bundle-missing`, `installer/bundle-corrupt`.
 */
export async function openBundle(path: string, files: Pick<Files, 'open' | 'mode'>): Promise<Bundle> {
  const layout = await openLayout(path, files);
  if (layout === undefined) throw bundleMissing({ path });
  try {
    return await readBundle(path, layout);
  } catch (cause) {
    await layout.close();
    if (cause instanceof Fault) throw cause;
    throw bundleCorrupt({ path, why: 'index.json or a manifest in it is truncated or invalid' }, { cause });
  }
}

async function readBundle(path: string, layout: Layout): Promise<Bundle> {
  const readSmall = async (member: string) => {
    const size = await layout.sizeOf(member);
    return size === undefined ? undefined : buffer(layout.stream(member, 0, Math.min(size, 8 * maxManifestBytes)));
  };
  const index = await readSmall('index.json');
  if (index === undefined)
    throw bundleCorrupt({ path, why: 'it is not an uncompressed tar archive with an index.json' });
  const { facts, roots } = parseIndex(index);
  const [omitted, present] = [new Set(facts.omitted), new Set<string>()];
  const ensurePresent = async ({ digest, size }: Descriptor, name: string) => {
    const found = await layout.sizeOf(blobPath(digest));
    if (found !== size) {
      const is = found === undefined ? 'is missing' : `has ${found} of ${size} bytes`;
      throw bundleCorrupt({ path, why: `the blob ${digest} of ${name} ${is}` });
    }
    present.add(digest);
  };
  const entries: Entry[] = [];
  for (const { name, root } of roots) {
    const entry = await walkEntry(name, root, facts.architectures, async (manifest) => {
      await ensurePresent(manifest, name);
      const bytes = (await readSmall(blobPath(manifest.digest))) ?? Buffer.alloc(0);
      if (digestOf(bytes) !== manifest.digest)
        throw bundleCorrupt({ path, why: `the blob ${manifest.digest} of ${name} does not match its digest` });
      return bytes;
    });
    for (const blob of entry.blobs) if (!omitted.has(blob.digest)) await ensurePresent(blob, name);
    entries.push(entry);
  }
  return {
    path,
    facts,
    index,
    signature: await readSmall(signatureMember),
    entries,
    has: (digest) => present.has(digest),
    stream: (digest, ...range) => layout.stream(blobPath(digest), ...range),
    close: () => layout.close(),
  };
}
