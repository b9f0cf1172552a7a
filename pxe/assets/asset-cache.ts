import { createHash } from 'node:crypto';
import type { Files, LargeFiles } from '../../core/ports.ts';
import { assetChanged, assetMissing } from './asset-faults.ts';
import type { LockedAsset } from './asset-lock.ts';

export interface CachePorts {
  readonly files: Pick<Files, 'open' | 'readText' | 'makeDirectory' | 'ensureOwn' | 'writeAtomically' | 'truncate'>;
  readonly largeFiles: LargeFiles;
}

/** A content-addressed cache: files are named by their SHA-256. Partial downloads are kept in a sibling directory. */
export class AssetCache {
  readonly directory: string;
  readonly #ports: CachePorts;

  constructor(directory: string, ports: CachePorts) {
    this.directory = directory;
    this.#ports = ports;
  }

  /** Holds the iPXE binaries that came in a bundle. */
  get loaderDirectory(): string {
    return `${this.directory}/ipxe`;
  }

  pathOf(sha256: string): string {
    return `${this.directory}/sha256/${sha256}`;
  }

  /** The path of an asset's partial download. It is stable, so that a download can resume after a crash. */
  draftOf(key: string): string {
    return `${this.directory}/partial/${key.replaceAll('/', '_')}`;
  }

  async prepare(): Promise<void> {
    for (const folder of ['', '/sha256', '/partial'])
      await this.#ports.files.makeDirectory(`${this.directory}${folder}`, 0o755);
    await this.#ports.files.ensureOwn(this.directory);
  }

  /** Whether the asset is cached, judged by size only. `hashOf` verifies the content. */
  async has({ sha256, sizeBytes }: LockedAsset): Promise<boolean> {
    const file = await this.#ports.files.open(this.pathOf(sha256));
    await file?.close();
    return file?.sizeBytes === sizeBytes;
  }

  /** Returns the path of a cached asset. Fault `pxe/asset-missing`. */
  async require(key: string, locked: LockedAsset | undefined): Promise<string> {
    const path = this.pathOf(locked?.sha256 ?? '');
    if (locked === undefined || !(await this.has(locked))) throw assetMissing({ asset: key, path });
    return path;
  }

  /**
   * Returns the path of a cached asset after verifying it against its pin. Faults `pxe/asset-missing`,
   * `pxe/asset-changed`.
   */
  async verify(key: string, locked: LockedAsset | undefined): Promise<string> {
    // The file is read again when a machine boots, so no other user may be able to replace it.
    await this.#ports.files.ensureOwn(this.directory);
    const path = await this.require(key, locked);
    const found = await hashOf(this.#ports.files, path);
    if (found === undefined || found.sha256 !== locked?.sha256)
      throw assetChanged({ asset: key, pinned: locked?.sha256 ?? '', found: found?.sha256 ?? '' });
    return path;
  }

  /** Moves a finished download to its content-addressed path. */
  async keep(draft: string, sha256: string): Promise<void> {
    await this.#ports.largeFiles.rename(draft, this.pathOf(sha256));
  }
}

/** Streams a file to compute its SHA-256 and size. `undefined` if it does not exist. */
export async function hashOf(
  files: Pick<Files, 'open'>,
  path: string,
): Promise<{ sha256: string; sizeBytes: number } | undefined> {
  const file = await files.open(path);
  if (file === undefined) return undefined;
  try {
    const hash = createHash('sha256');
    for await (const chunk of file.stream(0, file.sizeBytes)) hash.update(chunk);
    return { sha256: hash.digest('hex'), sizeBytes: file.sizeBytes };
  } finally {
    await file.close();
  }
}
