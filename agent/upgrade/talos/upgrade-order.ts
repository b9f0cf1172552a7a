import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';

/**
 * Who goes first: control planes, of them the leader of etcd last so that it is handed over once; then workers.
 */
export function upgradeOrder(
  machines: readonly MachineSpec[],
  { leader }: { readonly leader: string | undefined },
): readonly MachineSpec[] {
  const rank = ({ role, name }: MachineSpec) => (role === 'worker' ? 2 : name === leader ? 1 : 0);
  return machines.toSorted((one, other) => rank(one) - rank(other));
}
