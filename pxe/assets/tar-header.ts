/** One member of a tar archive (POSIX.1-1988 ustar). Only regular files are supported. */
export interface TarMember {
  readonly name: string;
  readonly sizeBytes: number;
}

export const tarBlockBytes = 512;

/** Padding from the end of a member's content to the next block. */
export const tarPadding = (sizeBytes: number): number => (tarBlockBytes - (sizeBytes % tarBlockBytes)) % tarBlockBytes;

export function encodeTarHeader({ name, sizeBytes }: TarMember): Uint8Array {
  const [folder, rest] = splitName(name);
  const block = new Uint8Array(tarBlockBytes);
  const put = (at: number, text: string) => block.set(new TextEncoder().encode(text), at);
  const octal = (value: number, digits: number) => `${value.toString(8).padStart(digits, '0')}\0`;
  put(0, rest);
  put(345, folder);
  put(100, octal(0o644, 7));
  put(108, octal(0, 7));
  put(116, octal(0, 7));
  put(124, octal(sizeBytes, 11));
  put(136, octal(0, 11));
  put(148, ' '.repeat(8));
  put(156, '0');
  put(257, 'ustar\x0000');
  put(148, `${sumOf(block).toString(8).padStart(6, '0')}\0 `);
  return block;
}

/**
 * Decodes a header block. Returns `end` for the empty block that ends an archive and `undefined` for an invalid one.
 * Never throws.
 */
export function decodeTarHeader(block: Uint8Array): TarMember | 'end' | undefined {
  if (block.length < tarBlockBytes) return undefined;
  const bytes = block.subarray(0, tarBlockBytes);
  if (bytes.every((octet) => octet === 0)) return 'end';
  const text = (at: number, length: number) => {
    const field = Buffer.from(bytes.subarray(at, at + length)).toString('latin1');
    return field.split('\0')[0] ?? '';
  };
  const checksum = text(148, 8).trim();
  const counted = Uint8Array.from(bytes);
  counted.fill(32, 148, 156);
  if (!/^[0-7]+$/.test(checksum) || Number.parseInt(checksum, 8) !== sumOf(counted)) return undefined;
  const size = text(124, 12).trim();
  if (!/^[0-7]+$/.test(size) || !['0', ''].includes(text(156, 1))) return undefined;
  const folder = text(257, 6) === 'ustar' ? text(345, 155) : '';
  return { name: `${folder === '' ? '' : `${folder}/`}${text(0, 100)}`, sizeBytes: Number.parseInt(size, 8) };
}

const sumOf = (bytes: Uint8Array) => bytes.reduce((sum, octet) => sum + octet, 0);

/** Splits a long path at a slash into the prefix and name fields. */
function splitName(name: string): readonly [folder: string, rest: string] {
  const parts = name.split('/');
  for (const at of parts.keys()) {
    const [folder, rest] = [parts.slice(0, at).join('/'), parts.slice(at).join('/')];
    if (Buffer.byteLength(folder) <= 155 && Buffer.byteLength(rest) <= 99) return [folder, rest];
  }
  throw new RangeError(`${name} is too long for a tar member name`);
}
