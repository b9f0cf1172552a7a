import { declaresPools, type PoolSpec, poolsOf } from '../../../core/rack-spec/pools-of.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Component, NodeRequirements } from '../component.ts';
import { linstor } from '../linstor/linstor.ts';

const modules = (...names: string[]) => ({ machine: { kernel: { modules: names.map((name) => ({ name })) } } });

/**
 * An LVM filter. Without it Talos activates every volume group that it finds, including those of VMs inside volumes,
 * and holds them open.
 */
const lvmFilter = {
  path: '/etc/lvm/lvm.conf',
  // `create` outside /var fails the boot, and EtcFileConfig in Talos 1.14 rejects this path.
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
 * Lists what the pools require of the machines, beyond the needs of these components. Empty for a rack that uses bare
 * selectors only to protect disks.
 */
export function storageRequirements(
  spec: RackSpec,
  components: readonly Pick<Component, 'id'>[],
): readonly NodeRequirements[] {
  const owners = [...spec.machines, ...Object.values(spec.classes ?? {})];
  const hasLinstor = components.includes(linstor);
  if (!hasLinstor && spec.storage === undefined && !owners.some(declaresPools)) return [];
  const isLocal = spec.storage?.driver === 'local';
  const some = (fits: (pool: PoolSpec) => boolean) => owners.flatMap(poolsOf).some(fits);
  const table: readonly (readonly [boolean, NodeRequirements])[] = [
    [true, { config: { machine: { files: [lvmFilter] } } }],
    [!isLocal && !hasLinstor, linstor.node ?? {}],
    [isLocal && some(({ kind }) => kind === 'lvm-thin'), { config: modules('dm-thin-pool') }],
    [some(({ kind, mirror }) => kind === 'lvm-thin' && mirror), { config: modules('dm-raid') }],
    [some(({ kind }) => kind === 'zfs'), { extensions: ['siderolabs/zfs'], config: modules('zfs') }],
  ];
  return table.flatMap(([holds, needs]) => (holds ? [needs] : []));
}
