import { namesPools, type PoolSpec, poolsOf } from '../../../core/rack-spec/pools-of.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Component, NodeNeeds } from '../component.ts';
import { linstor } from '../linstor/linstor.ts';

const modules = (...names: string[]) => ({ machine: { kernel: { modules: names.map((name) => ({ name })) } } });

/** Talos starts every volume group that it finds, also one that a virtual machine has made inside of a volume, and then holds that open. */
const lvmFilter = {
  path: '/etc/lvm/lvm.conf',
  // `create` outside of /var fails the boot, and EtcFileConfig of Talos 1.14 refuses this path.
  op: 'overwrite',
  permissions: 0o644,
  content: `backup {
  backup = 0
  archive = 0
}
devices {
  global_filter = [ "r|^/dev/drbd.*|", "r|^/dev/dm-.*|", "r|^/dev/zd.*|", "r|^/dev/loop.*|" ]
}
`,
};

/**
 * What the pools of a rack ask of its machines, beside what these components of its platform do. Nothing for a rack that only protects
 * disks by bare selectors.
 */
export function storageNeeds(spec: RackSpec, components: readonly Pick<Component, 'id'>[]): readonly NodeNeeds[] {
  const owners = [...spec.machines, ...Object.values(spec.classes ?? {})];
  const hasLinstor = components.includes(linstor);
  if (!hasLinstor && spec.storage === undefined && !owners.some(namesPools)) return [];
  const isLocal = spec.storage?.driver === 'local';
  const some = (fits: (pool: PoolSpec) => boolean) => owners.flatMap(poolsOf).some(fits);
  const table: readonly (readonly [boolean, NodeNeeds])[] = [
    [true, { config: { machine: { files: [lvmFilter] } } }],
    [!isLocal && !hasLinstor, linstor.node ?? {}],
    [isLocal && some(({ kind }) => kind === 'lvm-thin'), { config: modules('dm-thin-pool') }],
    [some(({ kind, mirror }) => kind === 'lvm-thin' && mirror), { config: modules('dm-raid') }],
    [some(({ kind }) => kind === 'zfs'), { extensions: ['siderolabs/zfs'], config: modules('zfs') }],
  ];
  return table.flatMap(([holds, needs]) => (holds ? [needs] : []));
}
