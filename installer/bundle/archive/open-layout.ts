import { join } from 'node:path';
import type { Files } from '../../../core/ports.ts';
import { scanTar } from './scan-tar.ts';

/** The files of an OCI image layout, by their paths in it. */
export interface Layout {
  /** How many bytes of the file are present; `undefined` if it is missing. */
  sizeOf(member: string): Promise<number | undefined>;
  stream(member: string, startBytes: number, endBytes: number, reused?: Uint8Array): AsyncIterable<Uint8Array>;
  close(): Promise<void>;
}

export const blobPath = (digest: string): string => `blobs/${digest.replace(':', '/')}`;

/** Opens a layout in a tar archive or in a directory. Returns `undefined` if the path does not exist. */
export async function openLayout(path: string, files: Pick<Files, 'open' | 'mode'>): Promise<Layout | undefined> {
  if ((await files.mode(path)) === undefined) return undefined;
  // Under a regular file, this fails with ENOTDIR.
  const isDirectory = await files.mode(join(path, 'index.json')).then(
    () => true,
    () => false,
  );
  if (isDirectory) return inDirectory(path, files);
  const file = await files.open(path);
  if (file === undefined) return undefined;
  const members = await scanTar(file);
  return {
    async sizeOf(member) {
      const extent = members.get(member);
      return extent && Math.min(extent.size, file.sizeBytes - extent.offset);
    },
    async *stream(member, start, end, reused) {
      const extent = members.get(member);
      if (extent !== undefined) yield* file.stream(extent.offset + start, extent.offset + end, reused);
    },
    close: () => file.close(),
  };
}

const inDirectory = (path: string, files: Pick<Files, 'open'>): Layout => ({
  async sizeOf(member) {
    const file = await files.open(join(path, member));
    await file?.close();
    return file?.sizeBytes;
  },
  stream: (member, ...range) => streamFile(files, join(path, member), ...range),
  close: async () => undefined,
});

/** Streams part of a file, which is open only meanwhile. A missing file has no chunks. */
export async function* streamFile(
  files: Pick<Files, 'open'>,
  path: string,
  startBytes: number,
  endBytes: number,
  reused?: Uint8Array,
): AsyncGenerator<Uint8Array> {
  const file = await files.open(path);
  try {
    yield* file?.stream(startBytes, endBytes, reused) ?? [];
  } finally {
    await file?.close();
  }
}
