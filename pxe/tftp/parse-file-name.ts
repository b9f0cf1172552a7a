/**
 * Normalizes a requested file name for the boot-file table: converts backslashes, and strips leading slashes and the
 * trailing spaces and 0xFF bytes that some ROMs add. `undefined` for path traversal (`..`).
 */
export function parseFileName(text: string): string | undefined {
  const name = text
    .replaceAll('\\', '/')
    .replace(/^\/+/, '')
    .replace(/[\xff\s]+$/, '');
  return name === '' || name.split('/').includes('..') ? undefined : name;
}
