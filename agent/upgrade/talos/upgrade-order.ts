import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';

/**
 * Orders machines for an upgrade: control planes first, with the etcd leader last so that leadership moves only once,
 * then workers.
 */
export function upgradeOrder(
  machines: readonly MachineSpec[],
  { leader }: { readonly leader: string | undefined },
): readonly MachineSpec[] {
  const rank = ({ role, name }: MachineSpec) => (role === 'worker' ? 2 : name === leader ? 1 : 0);
  return machines.toSorted((one, other) => rank(one) - rank(other));
}
