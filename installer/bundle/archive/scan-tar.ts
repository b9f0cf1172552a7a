import type { ReadableFile } from '../../../core/ports.ts';

/** Where the bytes of a regular file are in a tar archive. They may extend beyond the end of a truncated archive. */
export interface TarExtent {
  readonly offset: number;
  readonly size: number;
}

const block = 512;

/**
 * Lists the regular files of a ustar archive by reading only its headers, so that they can be served in place. Stops at
 * the end marker, at the end of the file, or at a damaged header.
 */
export async function scanTar(file: Pick<ReadableFile, 'read'>): Promise<Map<string, TarExtent>> {
  const members = new Map<string, TarExtent>();
  for (let at = 0; ; ) {
    const header = Buffer.from(await file.read(at, block));
    const text = (start: number, length: number) =>
      header.toString('latin1', start, start + length).replace(/\0.*/s, '');
    const sum = header.reduce((total, byte, index) => total + (index >= 148 && index < 156 ? 32 : byte), 0);
    if (header.length < block || Number.parseInt(text(148, 8), 8) !== sum) return members;
    // Sizes of 8 GiB and more are binary, with the top bit set.
    const size = header[124] === 0x80 ? header.readUIntBE(130, 6) : Number.parseInt(text(124, 12), 8);
    if (!(size >= 0)) return members;
    if (['0', ''].includes(text(156, 1))) members.set(text(0, 100).replace(/^\.\//, ''), { offset: at + block, size });
    at += block + Math.ceil(size / block) * block;
  }
}
