import { readFileSync } from 'node:fs';

/** The user who invoked sudo. Files are written to their home directory and owned by them. */
export interface SudoUser {
  readonly uid: number;
  readonly gid: number;
  readonly home: string;
}

/**
 * Finds the invoking user from SUDO_UID and /etc/passwd (sudo(8), passwd(5)). `undefined` without sudo, or if root
 * invoked it, or on another system than Linux.
 */
export function findSudoUser(
  env: Readonly<Record<string, string | undefined>>,
  ownUid: number | undefined,
  passwd: () => string = () => readFileSync('/etc/passwd', 'utf8'),
): SudoUser | undefined {
  const uid = env['SUDO_UID'] ?? '';
  if (process.platform !== 'linux' || ownUid !== 0 || !/^[1-9]\d*$/.test(uid)) return undefined;
  const [, , , gid, , home] =
    passwd()
      .split('\n')
      .map((line) => line.split(':'))
      .find((fields) => fields[2] === uid) ?? [];
  // Directory-service users are not in /etc/passwd. For them HOME applies, which is their home if sudo preserved it.
  if (gid === undefined || home === undefined) return undefined;
  return { uid: Number(uid), gid: Number(gid), home };
}
