import type { Files, ReadableFile } from '../../core/ports.ts';
import { type PeImage, type PeSection, peHeaderSizeBytes, readPe } from './read-pe.ts';

/** The contents of a unified kernel image (UAPI Group specification "Unified Kernel Image"). */
export interface Uki {
  readonly sizeBytes: number;
  readonly architecture: 'amd64' | 'arm64' | 'other';
  readonly linux: PeSection | undefined;
  readonly initrd: PeSection | undefined;
  /** Section `.cmdline`, without trailing NUL or newline. */
  readonly commandLine: string | undefined;
  /** Section `.osrel`: os-release(5) by key. */
  readonly osRelease: Readonly<Record<string, string>>;
  readonly image: PeImage;
}

/** Size limit for text sections. Larger ones are ignored. */
const textLimitBytes = 64 * 1024;

/** Parses an open file as a UKI. `undefined` if it is not a PE image. */
export async function readUki(file: ReadableFile): Promise<Uki | undefined> {
  const image = readPe(await file.read(0, Math.min(peHeaderSizeBytes, file.sizeBytes)));
  if (image === undefined) return undefined;
  const section = (name: string) =>
    image.sections.find((one) => one.name === name && one.offsetBytes + one.sizeBytes <= file.sizeBytes);
  const text = async (name: string) => {
    const found = section(name);
    if (found === undefined || found.sizeBytes > textLimitBytes) return undefined;
    const bytes = await file.read(found.offsetBytes, found.sizeBytes);
    return new TextDecoder().decode(bytes).replace(/[\0\s]+$/, '');
  };
  return {
    sizeBytes: file.sizeBytes,
    architecture: image.machine === 0x8664 ? 'amd64' : image.machine === 0xaa64 ? 'arm64' : 'other',
    linux: section('.linux'),
    initrd: section('.initrd'),
    commandLine: await text('.cmdline'),
    osRelease: parseOsRelease((await text('.osrel')) ?? ''),
    image,
  };
}

/** Like {@link readUki}, for a path. Also `undefined` if the file does not exist. */
export async function openUki(files: Pick<Files, 'open'>, path: string): Promise<Uki | undefined> {
  const file = await files.open(path);
  try {
    return file === undefined ? undefined : await readUki(file);
  } finally {
    await file?.close();
  }
}

/** Parses `KEY=value` lines and strips quotes from the values. */
function parseOsRelease(text: string): Record<string, string> {
  const rows = text.matchAll(/^([A-Z][A-Z0-9_]*)=(["']?)(.*)\2$/gm);
  return Object.fromEntries(rows.map(([, key = '', , value = '']) => [key, value]));
}
