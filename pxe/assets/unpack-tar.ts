import { pipeline } from 'node:stream/promises';
import { extract } from 'tar-stream';
import { Fault } from '../../core/fault.ts';
import type { TarMember } from './pack-tar.ts';

/**
 * Streams the members of a tar archive. Read each member's content before taking the next. `broken` builds the fault for
 * an archive that is invalid, truncated or has a member that is not a regular file.
 */
export async function* unpackTar(
  bytes: AsyncIterable<Uint8Array>,
  broken: (why: string) => Fault,
): AsyncGenerator<TarMember> {
  const archive = extract();
  const faultOf = (thrown: unknown) =>
    thrown instanceof Fault ? thrown : broken(`it is truncated or not a tar archive (${(thrown as Error).message})`);
  async function* contentOf(entry: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    try {
      yield* entry;
    } catch (thrown) {
      throw faultOf(thrown);
    }
  }
  // A failure also destroys `archive`, which reports it to the loop below.
  const feeding = pipeline(bytes, archive as unknown as NodeJS.WritableStream).catch((): undefined => undefined);
  try {
    for await (const entry of archive) {
      const { name, size, type } = entry.header;
      if (type !== 'file') throw broken(`${JSON.stringify(name)} is not a regular file`);
      yield { name, sizeBytes: size, content: contentOf(entry as AsyncIterable<Uint8Array>) };
    }
  } catch (thrown) {
    throw faultOf(thrown);
  } finally {
    archive.destroy();
    await feeding;
  }
}
