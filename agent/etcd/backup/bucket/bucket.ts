import { defineFault } from '../../../../core/fault.ts';
import type { ReadableFile } from '../../../../core/ports.ts';

export const bucketRefused = defineFault<{ address: string; says: string }>('agent/bucket-refused', {
  kind: 'operator',
  title: ({ address, says }) => `The S3 server rejected the request for ${address}: ${says}`,
  state: () => 'Local backups are unchanged.',
  remedy: () =>
    'Check backups.bucket in the rack file and the permissions of the access key. To store another key, run rackwright backup login.',
});

export const bucketServerError = defineFault<{ address: string; says: string }>('agent/bucket-unwell', {
  kind: 'environment',
  title: ({ address, says }) => `S3 server error for ${address}: ${says}`,
  state: () => 'Local backups are unchanged.',
  remedy: () => 'Try again later.',
});

/**
 * Objects in an S3 bucket, addressed by name. Any call may throw `agent/bucket-refused`, `agent/bucket-unwell` or
 * `platform/http-unanswered`.
 */
export interface Bucket {
  /** The object's URL, for display. */
  readonly addressOf: (name: string) => string;
  /** Lists all object names with this prefix. */
  readonly names: (start: string, signal: AbortSignal) => Promise<readonly string[]>;
  /** Atomic: the object is stored completely or not at all. */
  readonly put: (name: string, file: ReadableFile, signal: AbortSignal) => Promise<void>;
  readonly read: (name: string, signal: AbortSignal) => AsyncIterable<Uint8Array>;
  /** Also succeeds if the object does not exist. */
  readonly remove: (name: string, signal: AbortSignal) => Promise<void>;
}
