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
});

/** Reads the lock file. Empty if it does not exist. Fault `pxe/lock-broken`. */
export async function readLock(files: Pick<Files, 'readText'>, path: string): Promise<AssetLock> {
  const text = await files.readText(path);
  return text === undefined ? {} : parseLock(text, path);
}

export function parseLock(text: string, path: string): AssetLock {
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
  if (parsed.success) return parsed.data.assets;
  const [issue] = parsed.error.issues;
  throw lockBroken({ path, why: `${issue?.path.join('.') ?? ''}: ${issue?.message ?? ''}` });
}

/** Renders the lock file sorted and indented, for readable diffs. */
export function renderLock(lock: AssetLock): string {
  const assets = Object.fromEntries(Object.entries(lock).toSorted(([a], [b]) => (a < b ? -1 : 1)));
  return `${JSON.stringify({ lockVersion: 1, assets }, undefined, 2)}\n`;
}
