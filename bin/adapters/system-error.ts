/** Returns the code of a system error (`EACCES`), or `undefined` for any other thrown value. */
export function errorCodeOf(thrown: unknown): string | undefined {
  return thrown instanceof Error && 'code' in thrown && typeof thrown.code === 'string' ? thrown.code : undefined;
}

const descriptions: Readonly<Record<string, string>> = {
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  ENOENT: 'the path does not exist',
  ENOTDIR: 'a component of the path is not a directory',
  EISDIR: 'it is a directory',
  EEXIST: 'the file already exists',
  ENOSPC: 'the disk is full',
  EDQUOT: 'disk quota exceeded',
  EROFS: 'the filesystem is read-only',
  EMFILE: 'too many open files',
};

/** Describes a system error, with a short phrase for common codes. */
export function reasonOf(thrown: unknown): string {
  const known = descriptions[errorCodeOf(thrown) ?? ''];
  return known ?? (thrown instanceof Error ? thrown.message : String(thrown));
}
