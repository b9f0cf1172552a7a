import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { pack } from 'tar-stream';

/** A regular file in a tar archive. */
export interface TarMember {
  readonly name: string;
  readonly sizeBytes: number;
  readonly content: AsyncIterable<Uint8Array> | readonly Uint8Array[];
}

// oxlint-disable-next-line no-restricted-globals -- a constant, not the current time
const epoch = new Date(0);

/** Streams a tar archive. It records no owner or time, so equal members give equal bytes. */
export async function* packTar(members: AsyncIterable<TarMember> | Iterable<TarMember>): AsyncGenerator<Uint8Array> {
  const archive = pack();
  const addMembers = async () => {
    for await (const { name, sizeBytes, content } of members) {
      const entry = archive.entry({ name, size: sizeBytes, mode: 0o644, mtime: epoch });
      await pipeline(content, entry as unknown as NodeJS.WritableStream);
    }
    archive.finalize();
  };
  const adding = addMembers().catch((thrown: unknown) => archive.destroy(thrown as Error));
  yield* archive as AsyncIterable<Uint8Array>;
  await adding;
}

/** Builds a reproducible tar archive in memory, from paths and contents. */
export const tarOf = (files: readonly (readonly [string, Uint8Array])[]): Promise<Buffer> =>
  buffer(packTar(files.map(([name, bytes]) => ({ name, sizeBytes: bytes.length, content: [bytes] }))));
