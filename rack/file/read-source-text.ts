import { isUtf8 } from 'node:buffer';
import type { Files } from '../../core/ports.ts';
import { yamlLimits } from '../../talos/index.ts';
import { invalidRackFileFault } from './rack-file-faults.ts';

/** Without `open`, only UTF-8 can be read. */
export type SourceFiles = Pick<Files, 'readText'> & Partial<Pick<Files, 'open'>>;

/** What YAML forbids, and Talos rejects: control characters other than tab and line breaks. */
const controlCharacter = /(?![\t\n\r\u0085])\p{Cc}/u;

/**
 * Reads a YAML file as Talos does: as UTF-8, or as UTF-16 if it starts with a byte order mark. Returns `undefined` if it
 * does not exist. Throws `installer/rack-file-invalid`, with the file called `name`, for any other encoding and for a
 * file above the size limit.
 */
export async function readSourceText(path: string, name: string, files: SourceFiles): Promise<string | undefined> {
  const refuse = (message: string, line = 1) =>
    invalidRackFileFault(name, [{ place: { file: name, path: '', line, column: 1 }, message }]);
  const tooLarge = () => refuse(`is larger than ${yamlLimits.bytes / 1024 ** 2} MiB`);
  const file = await files.open?.(path);
  try {
    if ((file?.sizeBytes ?? 0) > yamlLimits.bytes) throw tooLarge();
    let text = await files.readText(path);
    if (text === undefined) return undefined;
    if (text.length > yamlLimits.bytes) throw tooLarge();
    if (text.includes('\ufffd')) {
      const decoded = file === undefined ? undefined : decode(await file.read(0, file.sizeBytes));
      if (decoded === undefined)
        throw refuse('is not valid UTF-8; save the file as UTF-8', lineAt(text, text.indexOf('\ufffd')));
      text = decoded;
    }
    const control = text.search(controlCharacter);
    if (control >= 0) {
      const cause =
        text[control] === '\0' ? 'a NUL byte, as UTF-16 does without a byte order mark' : 'a control character';
      throw refuse(`has ${cause}; save the file as plain UTF-8 text`, lineAt(text, control));
    }
    // The parser knows CRLF, but not a carriage return on its own.
    return text.replaceAll(/\r(?!\n)/g, '\n');
  } finally {
    await file?.close();
  }
}

function decode(bytes: Uint8Array): string | undefined {
  if (isUtf8(bytes)) return Buffer.from(bytes).toString('utf8');
  const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[Buffer.from(bytes.subarray(0, 2)).toString('hex')];
  if (encoding === undefined) return undefined;
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;
