import { readFileSync } from 'node:fs';

/** The person who called root with sudo: what is written belongs to them, in their home. */
export interface Caller {
  readonly uid: number;
  readonly gid: number;
  readonly home: string;
}

/** By SUDO_UID and /etc/passwd (sudo(8), passwd(5)); `undefined` when nobody called, or root itself. */
export function findCaller(
  env: Readonly<Record<string, string | undefined>>,
  ownUid: number | undefined,
  passwd: () => string = () => readFileSync('/etc/passwd', 'utf8'),
): Caller | undefined {
  const uid = env['SUDO_UID'] ?? '';
  if (ownUid !== 0 || !/^[1-9]\d*$/.test(uid)) return undefined;
  const [, , , gid, , home] =
    passwd()
      .split('\n')
      .map((line) => line.split(':'))
      .find((fields) => fields[2] === uid) ?? [];
  // Users of a directory service are not in that file: their home is where root's commands find it by HOME, if sudo kept it.
  if (gid === undefined || home === undefined) return undefined;
  return { uid: Number(uid), gid: Number(gid), home };
}
