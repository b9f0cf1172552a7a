import { join } from 'node:path';

/**
 * Returns the image cache shared by all racks. It is in the XDG cache directory, because images can be downloaded
 * again.
 */
export function assetCacheOf(env: Readonly<Record<string, string | undefined>>): string {
  return join(env['XDG_CACHE_HOME'] ?? join(env['HOME'] ?? '/root', '.cache'), 'rackwright', 'assets');
}
