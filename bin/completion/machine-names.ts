/**
 * Extracts the names under `machines` with a quick text scan. A full parse is too slow for completion, and the file may
 * be incomplete.
 */
export function machineNames(rackFile: string): readonly string[] {
  const [, after = ''] = rackFile.split(/^machines:.*$/m);
  const [machines = ''] = after.split(/^[^\s#-]/m);
  const indent = /^( *)- /m.exec(machines)?.[1] ?? '';
  const entries = machines.split(new RegExp(`^${indent}- `, 'm')).slice(1);
  return entries.flatMap((entry) => /(?:^|[\s{,])name: *['"]?([\w-]+)/.exec(entry)?.[1] ?? []);
}
