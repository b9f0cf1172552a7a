import { dirname } from 'node:path';
import { Fault } from '../../../core/fault.ts';
import { fileFailed, pathInvalid } from '../platform-faults.ts';
import { errorCodeOf, reasonOf } from '../system-error.ts';

/** Remedies for an invalid path, by system error code. */
const remedies: Readonly<Record<string, (path: string) => string>> = {
  EISDIR: (path) => `Give a file path: ${path} is a directory.`,
  EEXIST: (path) => `Give a directory path: ${path} is a file.`,
  ENOTDIR: (path) => `Use another path: a component of ${dirname(path)} is a file, not a directory.`,
  ENOENT: (path) => `Create the directory ${dirname(path)} first, or use another path.`,
};

/**
 * Runs a file operation and converts its errors to faults that name the path and the verb (`written`, `read`):
 * `platform/path-wrong` for an invalid path, `platform/file-failed` otherwise.
 */
export async function withFileFaults<T>(path: string, verb: string, effect: () => Promise<T>): Promise<T> {
  try {
    return await effect();
  } catch (cause) {
    if (cause instanceof Fault) throw cause;
    const remedy = remedies[errorCodeOf(cause) ?? '']?.(path);
    if (remedy !== undefined) throw pathInvalid({ path, verb, reason: reasonOf(cause), remedy }, { cause });
    throw fileFailed({ path, verb, reason: reasonOf(cause) }, { cause });
  }
}

/**
 * Like `withFileFaults`, for a log that was created at the start of the run. A path that has since disappeared is not invalid
 * input, so the fault is always `platform/file-failed`.
 */
export async function withLogFaults<T>(path: string, verb: string, effect: () => Promise<T>): Promise<T> {
  try {
    return await effect();
  } catch (cause) {
    if (cause instanceof Fault) throw cause;
    throw fileFailed({ path, verb, reason: reasonOf(cause) }, { cause });
  }
}
