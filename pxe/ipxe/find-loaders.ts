import type { Files, ReadableFile } from '../../core/ports.ts';
import { loaderNames } from './loader-names.ts';

/** Where Linux distributions put iPXE: Debian and Ubuntu, Fedora and SUSE, Arch and Alpine. */
const loaderDirectories: readonly string[] = [
  '/usr/lib/ipxe',
  '/usr/share/ipxe',
  '/usr/share/ipxe/arm64-efi',
  '/usr/share/ipxe/x86_64',
];

/** An iPXE binary found on this host. */
export interface FoundLoader {
  /** Its name in the boot-file table. */
  readonly name: string;
  readonly path: string;
  readonly sizeBytes: number;
  /** The iPXE version. Absent for a compressed binary. */
  readonly version?: string;
  /** iPXE's feature names, such as HTTP, HTTPS, TFTP and iSCSI. Empty for a compressed binary. */
  readonly features: readonly string[];
}

/** The file names that distributions use for the same binary. */
const alternatives: Readonly<Record<string, readonly string[]>> = {
  'snponly-arm64.efi': ['snponly-arm64.efi', 'arm64-efi/snponly.efi', 'ipxe-arm64.efi'],
  'snponly.efi': ['snponly.efi', 'ipxe-snponly-x86_64.efi', 'snponly-x86_64.efi'],
};

/** An iPXE binary is smaller than this, so no more is read. */
const limitBytes = 8 * 1024 * 1024;

/**
 * Finds one iPXE binary per name, searching the configured directory before the distributions' ones. Rackwright does
 * not ship iPXE, which has its own licence and release cycle.
 */
export async function findLoaders(files: Pick<Files, 'open'>, directory?: string): Promise<readonly FoundLoader[]> {
  const directories = directory === undefined ? loaderDirectories : [directory, ...loaderDirectories];
  const found: FoundLoader[] = [];
  for (const name of loaderNames()) {
    const loader = await findLoader(files, name, directories);
    if (loader !== undefined) found.push(loader);
  }
  return found;
}

async function findLoader(
  files: Pick<Files, 'open'>,
  name: string,
  directories: readonly string[],
): Promise<FoundLoader | undefined> {
  for (const directory of directories) {
    for (const candidate of alternatives[name] ?? [name]) {
      const path = `${directory}/${candidate}`;
      const file = await files.open(path);
      if (file === undefined) continue;
      try {
        return await inspectLoader(file, { name, path });
      } finally {
        await file.close();
      }
    }
  }
  return undefined;
}

async function inspectLoader(file: ReadableFile, at: { name: string; path: string }): Promise<FoundLoader> {
  const bytes = await file.read(0, Math.min(file.sizeBytes, limitBytes));
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1');
  const version = /\0(\d+\.\d+\.\d+[+\w.() -]{0,60})\0/.exec(text)?.[1];
  // A compressed binary can contain a feature name by chance, but never its version.
  const features = version === undefined ? [] : featureNames.filter((feature) => text.includes(`\0${feature}\0`));
  return { ...at, sizeBytes: file.sizeBytes, ...(version === undefined ? {} : { version }), features };
}

/** The names that iPXE prints after "Features:". */
const featureNames = [
  'DNS',
  'HTTP',
  'HTTPS',
  'iSCSI',
  'NFS',
  'SRP',
  'TFTP',
  'AoE',
  'VLAN',
  'FTP',
  'SLAM',
  'EFI',
  'ELF',
  'bzImage',
  'COMBOOT',
];
