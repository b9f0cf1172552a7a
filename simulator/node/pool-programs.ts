import type { SimDisk } from '../disk/sim-disk.ts';

/**
 * Simulates the LVM and ZFS commands that create and change pools, and returns their output. test/kernel runs the real
 * ones.
 */
export function runPoolProgram(disks: readonly SimDisk[], [program = '', ...all]: readonly string[]): string {
  const args = all[0] === '--config' ? all.slice(2) : all;
  const named = disks.filter(({ hardware }) => args.includes(hardware.path));
  if (program.endsWith('zpool')) return runZpool(disks, named, args);
  const [first = '', second = ''] = args;
  const [last, volume] = (args.at(-1) ?? '').split('/');
  const members = disks.filter(({ group }) => group === (program.startsWith('vg') ? first : last));
  const layout = members[0]?.layout ?? {};
  if (program === 'vgcreate' || program === 'vgextend') for (const disk of named) disk.joinGroup(first, layout);
  if (program === 'vgextend') for (const disk of named) disk.isUnused = true;
  if (program === 'pvremove') for (const disk of named) disk.erase();
  for (const disk of members) {
    if (program === 'lvextend') disk.isUnused = false;
    if (program === 'vgrename') disk.group = second;
    if (args.includes('raid1')) disk.layout = { ...layout, isMirror: true };
    if (args.includes('--thin') || args.includes('thin-pool')) disk.layout = { ...layout, thinPool: volume };
  }
  const { thinPool, isMirror } = layout;
  if (program !== 'lvs' || thinPool === undefined) return '';
  const type = isMirror ? 'raid1' : 'linear';
  return `  ${thinPool}:thin-pool:\n  [${thinPool}_tdata]:${type}:\n  [${thinPool}_tmeta]:${type}:`;
}

function runZpool(disks: readonly SimDisk[], named: readonly SimDisk[], args: readonly string[]): string {
  const name = args.find((word) => word.includes('_')) ?? '';
  if (args[0] === 'create' || args[0] === 'add')
    for (const disk of named) disk.joinZpool(name, args.includes('mirror'));
  if (args[0] === 'list') return [...new Set(disks.flatMap(({ layout }) => layout.zpool ?? []))].join('\n');
  const members = disks.filter(({ layout }) => layout.zpool === name);
  const rows = members.flatMap(({ hardware, layout }, at) =>
    layout.isMirror
      ? [...(at % 2 === 0 ? [`  mirror-${at / 2}`] : []), `    ${hardware.name}`]
      : [`  ${hardware.name}`],
  );
  return [' state: ONLINE', '\tNAME  STATE', ...[name, ...rows].map((row) => `\t${row}  ONLINE`)].join('\n');
}
