/** Returns a name such as `rack-1-etcd-20261217T102209Z.db.age`. Names sort chronologically. */
export const backupNameOf = (rack: string, at: Date): string => `${rack}-etcd-${stampOf(at)}.db.age`;

/** Parses the ISO 8601 time from a backup's file name. Returns `undefined` if the name is not a backup of this rack. */
export function parseBackupTime(rack: string, name: string): string | undefined {
  const start = `${rack}-etcd-`;
  const stamp = name.startsWith(start)
    ? /^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z\.db\.age$/.exec(name.slice(start.length))
    : null;
  if (stamp === null) return undefined;
  const [, year, month, day, hour, minute, second] = stamp;
  return `${year}-${month}-${day}T${hour}:${minute}:${second}Z`;
}

const stampOf = (at: Date) => at.toISOString().replaceAll(/[-:]|\.\d+/g, '');
