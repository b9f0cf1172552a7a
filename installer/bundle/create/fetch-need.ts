import { basename, join } from 'node:path';
import type { Descriptor, Entry } from '../../../core/oci-content.ts';
import type { HttpDownload } from '../../../core/ports.ts';
import { hashOf, type LockFile } from '../../../pxe/index.ts';
import { digestOf } from '../../artifact/encode-artifact.ts';
import { openBundle } from '../archive/open-bundle.ts';
import { streamFile } from '../archive/open-layout.ts';
import { entryNameOf } from '../content.ts';
import { walkEntry } from '../manifests.ts';
import type { Need } from '../needs/need.ts';
import { fetchChart, packageGitChart, parseChartReference } from './fetch-chart.ts';
import type { FetchDeps, Fetched } from './fetch-deps.ts';
import { buildProgramImage, programBaseImage } from './program-image.ts';
import { pullManifests } from './pull-manifests.ts';
import { fileType, readUrl, wrapChart, wrapFiles } from './wrap-files.ts';

/** Where Rackwright's own images come from. */
export interface Installation {
  /** The folder of the bundled program. */
  readonly program: string;
  /** An OCI layout or archive to use instead of building the program's image. */
  readonly image?: string | undefined;
  /** The OCI layout of the node agent. If it does not exist, the image is pulled from the registry in its name. */
  readonly nodeAgent: string;
}

/** Stores the manifests and small files of one need, and notes where its other blobs are. Throws why it cannot. */
export async function fetchNeed(
  need: Need,
  lock: LockFile,
  installation: Installation,
  deps: FetchDeps,
): Promise<Fetched> {
  const { origin, reference, digest } = need;
  const { store } = deps;
  const name = entryNameOf(need.name);
  const asFile = (file: Descriptor) => wrapFiles(name, new Map([[basename(name).replace(/:.*/, ''), file]]), store);
  const pinnedByRoot = (entry: Entry): Fetched => ({ entry, pin: entry.root.digest });
  switch (origin.type) {
    case 'registry':
      return pinnedByRoot(await pullManifests({ ...origin, name, reference, digest }, deps));
    case 'url': {
      const file = await store.put(fileType, await readUrl(reference, deps, digest));
      return { entry: await asFile(file), pin: file.digest };
    }
    case 'kustomize':
      return { entry: await asFile(await store.put(fileType, await kustomize(reference, deps))) };
    case 'helm-repository': {
      const chart = parseChartReference(reference);
      const archive = await fetchChart(chart, deps, digest);
      return { entry: await wrapChart(name, chart, archive, store), pin: digestOf(archive) };
    }
    case 'git-chart': {
      const chart = parseChartReference(reference);
      return { entry: await wrapChart(name, chart, await packageGitChart(chart, origin, deps), store) };
    }
    case 'provider': {
      const files = new Map<string, Descriptor>();
      for (const [title, url] of Object.entries(origin.files))
        files.set(title, await store.put(fileType, await readUrl(url, deps)));
      const entry = await wrapFiles(name, files, store);
      if (digest !== undefined && entry.root.digest !== digest)
        throw new Error(`it is ${entry.root.digest}, but is pinned as ${digest}`);
      return pinnedByRoot(entry);
    }
    case 'factory':
      return {
        entry: await asFile(await localFile(store.cache.pathOf(lock.assets[origin.key]?.sha256 ?? ''), deps, digest)),
      };
    case 'local':
      return { entry: await asFile(await localFile(origin.path, deps)) };
    case 'node-agent':
      if ((await deps.files.mode(join(installation.nodeAgent, 'index.json'))) === undefined)
        return pinnedByRoot(await pullManifests({ name, reference, digest }, deps));
      return { entry: await importLayout(name, installation.nodeAgent, deps) };
    case 'program': {
      if (installation.image !== undefined) return { entry: await importLayout(name, installation.image, deps) };
      const base = await pullManifests(
        { name, reference: programBaseImage, digest: lock.digests[programBaseImage] },
        deps,
      );
      return { entry: await buildProgramImage(name, base, installation.program, deps), pin: base.root.digest };
    }
  }
}

export const asDownload = async (body: AsyncIterable<Uint8Array>): Promise<HttpDownload> => ({
  status: 200,
  headers: {},
  body,
});

async function localFile(path: string, { files, sources }: FetchDeps, pinned?: string): Promise<Descriptor> {
  const found = await hashOf(files, path);
  if (found === undefined) throw new Error(`${path} does not exist`);
  const digest = `sha256:${found.sha256}`;
  if (pinned !== undefined && digest !== pinned) throw new Error(`${path} is damaged: delete it`);
  sources.set(digest, ({ size }) => asDownload(streamFile(files, path, 0, size)));
  return { mediaType: fileType, digest, size: found.sizeBytes };
}

/** Copies the first image of an OCI layout to the store. */
async function importLayout(name: string, path: string, { files, store, architectures }: FetchDeps): Promise<Entry> {
  const layout = await openBundle(path, files);
  try {
    const [image] = layout.entries;
    if (image === undefined) throw new Error(`${path} has no image`);
    const copy = async (blob: Descriptor) => {
      if (!(await store.verify(blob)))
        await store.download(blob, () => asDownload(layout.stream(blob.digest, 0, blob.size)));
    };
    const entry = await walkEntry(name, image.root, architectures, async (manifest) => {
      await copy(manifest);
      return (await store.read(manifest.digest)) ?? Buffer.alloc(0);
    });
    if (entry.blobs.length === 1) throw new Error(`${path} has no image for ${architectures?.join(' or ') ?? 'Linux'}`);
    for (const blob of entry.blobs) await copy(blob);
    return entry;
  } finally {
    await layout.close();
  }
}

async function kustomize(url: string, { runProgram, signal }: FetchDeps): Promise<Buffer> {
  let text = '';
  const { exitCode, output } = await runProgram(
    { argv: ['kubectl', 'kustomize', url], onOutput: (chunk) => void (text += chunk) },
    signal,
  );
  if (exitCode !== 0) throw new Error(`kubectl kustomize, which needs git, failed: ${output.trim()}`);
  return Buffer.from(text);
}
