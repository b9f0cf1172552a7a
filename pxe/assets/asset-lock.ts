import { z } from 'zod';
import type { Files } from '../../core/ports.ts';
import { lockBroken } from './asset-faults.ts';

/** An asset's pin, recorded at its first download. */
export interface LockedAsset {
  /** Lower-case hex. */
  readonly sha256: string;
  readonly sizeBytes: number;
  /** The Image Factory that it was downloaded from. */
  readonly from: string;
}

/** The pinned assets by key, stored as `rackwright.lock` next to the rack file and committed with it. */
export type AssetLock = Readonly<Record<string, LockedAsset>>;

export const lockFileName = 'rackwright.lock';

/** Keys are factory paths, `SCHEMATIC/VERSION/NAME`. They become file names, so no component may start with a dot. */
const assetKeySchema = z.string().regex(/^(?!.*(^|\/)\.)[\w.-]+\/[\w.-]+\/[\w.-]+$/);

const schema = z.strictObject({
  lockVersion: z.literal(1),
  assets: z.record(
    assetKeySchema,
    z.strictObject({
      sha256: z.string().regex(/^[0-9a-f]{64}$/),
      sizeBytes: z.int().positive(),
      from: z.string(),
    }),
  ),
  digests: z.record(z.string(), z.string().regex(/^sha256:[0-9a-f]{64}$/)).default({}),
  talosImages: z.record(z.string(), z.record(z.string(), z.string())).default({}),
});

/** The whole lock file. */
export interface LockFile {
  readonly assets: AssetLock;
  /** The content of bundles, by upstream reference. */
  readonly digests: Readonly<Record<string, string>>;
  /** The default images of Talos releases that this Rackwright does not know, by release. */
  readonly talosImages: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** Reads the lock file. Empty if it does not exist. Fault `pxe/lock-broken`. */
export async function readLockFile(files: Pick<Files, 'readText'>, path: string): Promise<LockFile> {
  const text = await files.readText(path);
  return text === undefined ? { assets: {}, digests: {}, talosImages: {} } : parseLockFile(text, path);
}

/** Reads the pins of the boot assets. */
export const readLock = async (files: Pick<Files, 'readText'>, path: string): Promise<AssetLock> =>
  (await readLockFile(files, path)).assets;

export const parseLock = (text: string, path: string): AssetLock => parseLockFile(text, path).assets;

/** Rereads the lock file and adds these entries. */
export async function extendLockFile(
  more: Partial<LockFile>,
  path: string,
  files: Pick<Files, 'readText' | 'writeAtomically'>,
): Promise<void> {
  const { assets, digests, talosImages } = await readLockFile(files, path);
  const rest = { digests: { ...digests, ...more.digests }, talosImages: { ...talosImages, ...more.talosImages } };
  await files.writeAtomically(path, renderLock({ ...assets, ...more.assets }, rest), 0o644);
}

function parseLockFile(text: string, path: string): LockFile {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    throw lockBroken({ path, why: 'invalid JSON' }, { cause });
  }
  const { lockVersion } = (value ?? {}) as { lockVersion?: unknown };
  if (typeof lockVersion === 'number' && lockVersion > 1)
    throw lockBroken({ path, why: `it has lockVersion ${lockVersion}, which needs a newer release of Rackwright` });
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw lockBroken({ path, why: `${issue?.path.join('.') ?? ''}: ${issue?.message ?? ''}` });
}

/** Renders the lock file sorted and indented, for readable diffs. */
export function renderLock(lock: AssetLock, rest: Partial<Omit<LockFile, 'assets'>> = {}): string {
  const sorted = (entries: object) =>
    Object.fromEntries(Object.entries(entries).toSorted(([a], [b]) => (a < b ? -1 : 1)));
  // Earlier releases reject keys that they do not know, so empty ones are left out.
  const used = Object.entries(rest).flatMap(([key, entries]) =>
    Object.keys(entries).length === 0 ? [] : [[key, sorted(entries)] as const],
  );
  return `${JSON.stringify({ lockVersion: 1, assets: sorted(lock), ...Object.fromEntries(used) }, undefined, 2)}\n`;
}
