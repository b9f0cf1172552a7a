import pLimit from 'p-limit';
import type { Descriptor } from '../../../core/oci-content.ts';
import { seconds } from '../../../core/values/millis.ts';
import type { OnBytes } from '../archive/verify-bundle.ts';
import { sizeOf } from '../content.ts';
import type { FetchDeps } from './fetch-deps.ts';

/** How many attempts in a row may fail without getting any further. */
const attempts = 5;

/** A full disk fails every download, and retrying does not help. */
const isLocalFault = (thrown: unknown): boolean => (thrown as { code?: string }).code === 'platform/file-failed';

/**
 * Downloads a blob into the store. A broken download continues where it stopped, also in a later run. `onMore` receives
 * the number of further bytes.
 */
export async function downloadBlob(
  blob: Descriptor,
  { store, sources, clock, signal }: FetchDeps,
  onMore?: (bytes: number) => void,
): Promise<void> {
  const get = sources.get(blob.digest);
  if (get === undefined) throw new Error(`the cached blob ${blob.digest} was damaged`);
  let [furthest, failed] = [0, 0];
  const note = (bytes: number) => {
    if (bytes <= furthest) return;
    onMore?.(bytes - furthest);
    [furthest, failed] = [bytes, 0];
  };
  for (;;) {
    signal.throwIfAborted();
    try {
      await store.download(blob, (headers) => get(blob, headers), note);
      return;
    } catch (thrown) {
      failed += 1;
      if (failed === attempts || isLocalFault(thrown)) throw thrown;
      await clock.sleep(seconds(2 ** (failed - 1)), signal);
    }
  }
}

/**
 * Downloads the blobs that the store lacks, `parallel` at a time, and returns why some failed, by digest. Cached blobs
 * are hashed again.
 */
export async function downloadBlobs(
  blobs: readonly Descriptor[],
  { parallel, onBytes }: { readonly parallel: number; readonly onBytes: OnBytes },
  deps: FetchDeps,
): Promise<Map<string, string>> {
  const missing: Descriptor[] = [];
  for (const blob of blobs) if (!deps.signal.aborted && !(await deps.store.verify(blob))) missing.push(blob);
  const [failures, total] = [new Map<string, string>(), sizeOf(missing)];
  let done = 0;
  const onMore = (bytes: number) => {
    done += bytes;
    onBytes(done, total);
  };
  await pLimit(parallel).map(missing, (blob) =>
    downloadBlob(blob, deps, onMore).catch((thrown: unknown) => {
      if (isLocalFault(thrown)) throw thrown;
      failures.set(blob.digest, (thrown as Error).message);
    }),
  );
  return failures;
}
