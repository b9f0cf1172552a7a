import type { Files, ReadableFile } from '../../core/ports.ts';
import type { PeSection } from '../assets/read-pe.ts';
import { openUki } from '../assets/read-uki.ts';
import { renderIpxeScript } from '../ipxe/render-ipxe-script.ts';
import { ukiMissing } from '../pxe-faults.ts';
import { type BootFile, bootFiles, type CommandLines, type DiskScript, type Ukis } from './boot-file.ts';
import type { Architecture } from './client-architecture.ts';
import type { AvailableBootFiles } from './decide-boot.ts';

/** Paths of iPXE binaries, by their name in the boot-file table. */
export type Loaders = Readonly<Record<string, string>>;

export interface BootFileStoreOptions {
  readonly ukis: Ukis;
  /** Kernel command lines from the Image Factory. The UKI's embedded one is the fallback. */
  readonly commandLines?: CommandLines;
  readonly loaders?: Loaders;
}

/** Provides the content for the boot-file table: UKIs, their sections, generated scripts and iPXE binaries. */
export interface BootFileStore {
  /** What is available, as input to `decideBoot`. */
  readonly offers: Omit<AvailableBootFiles, 'httpOrigin'>;
  /**
   * Opens the current content of a row; `undefined` if there is none. `configUrl` is added to a script's kernel command
   * line, so that Talos starts with that config.
   */
  open(file: BootFile, httpOrigin: string, configUrl?: string): Promise<ReadableFile | undefined>;
}

/** 0x80 is the BIOS drive number of the first disk, which iPXE also uses. */
const diskScripts: Readonly<Record<DiskScript, string>> = {
  exit: '#!ipxe\nexit\n',
  sanboot: '#!ipxe\nsanboot --no-describe --drive 0x80 || exit\n',
};

/** Inspects the configured UKIs and returns the store. Fault `pxe/uki-missing`. */
export async function openBootFileStore(
  files: Pick<Files, 'open'>,
  { ukis, commandLines = {}, loaders = {} }: BootFileStoreOptions,
): Promise<BootFileStore> {
  const kernels: Architecture[] = [];
  for (const architecture of ['amd64', 'arm64'] as const) {
    const path = ukis[architecture];
    if (path === undefined) continue;
    const file = await files.open(path);
    if (file === undefined) throw ukiMissing({ architecture, path });
    await file.close();
    const uki = await openUki(files, path);
    if (uki?.linux !== undefined && uki.initrd !== undefined) kernels.push(architecture);
  }
  return {
    offers: { ukis, kernels, loaders: Object.keys(loaders) },
    open: async (row, httpOrigin, configUrl) => {
      if (row.kind === 'exit' || row.kind === 'sanboot') return textFile(diskScripts[row.kind]);
      const { source = 'amd64' } = row;
      const path = row.kind === 'network-loader' ? loaders[row.name] : ukis[source];
      if (path === undefined) return undefined;
      if (row.kind === 'uki' || row.kind === 'network-loader') return files.open(path);
      const uki = await openUki(files, path);
      if (uki?.linux === undefined || uki.initrd === undefined) return undefined;
      if (row.kind !== 'ipxe-script') return openSection(files, path, row.kind === 'linux' ? uki.linux : uki.initrd);
      const nameOf = (kind: BootFile['kind']) =>
        bootFiles.find((one) => one.kind === kind && one.source === row.source)?.name ?? '';
      const kernelArgs = [configUrl && `talos.config=${configUrl}`, commandLines[source] ?? uki.commandLine];
      const commandLine = kernelArgs.filter((one) => one !== undefined).join(' ');
      return textFile(renderIpxeScript({ httpOrigin, linux: nameOf('linux'), initrd: nameOf('initrd'), commandLine }));
    },
  };
}

/** Opens a PE section as if it were a separate file. */
async function openSection(
  files: Pick<Files, 'open'>,
  path: string,
  { offsetBytes, sizeBytes }: PeSection,
): Promise<ReadableFile | undefined> {
  const file = await files.open(path);
  if (file === undefined) return undefined;
  const within = (at: number) => Math.min(Math.max(at, 0), sizeBytes);
  return {
    sizeBytes,
    read: (at, length) => file.read(offsetBytes + within(at), within(at + length) - within(at)),
    stream: (start, end) => file.stream(offsetBytes + within(start), offsetBytes + within(end)),
    close: () => file.close(),
  };
}

function textFile(text: string): ReadableFile {
  const bytes = new TextEncoder().encode(text);
  return {
    sizeBytes: bytes.length,
    read: async (at, length) => bytes.subarray(at, at + length),
    stream: async function* (start, end) {
      yield bytes.subarray(start, end);
    },
    close: async () => undefined,
  };
}
