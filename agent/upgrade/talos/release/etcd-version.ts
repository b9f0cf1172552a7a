import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { minorNumber } from './talos-version.ts';

/** The minor version of the etcd 3 that a Talos release runs by default (`DefaultEtcdVersion` in Talos). */
export const etcdMinorOf = (talosVersion: string): number => (minorNumber(talosVersion) >= 14 ? 7 : 6);

/** Warns if upgrading these machines, given in upgrade order, brings a new etcd minor version. */
export function pointOfNoReturn(
  machines: readonly { readonly entry: MachineSpec; readonly observation: { readonly version: string } }[],
  to: string,
): string | undefined {
  const last = machines.findLast(
    ({ entry, observation }) => entry.role === 'controlplane' && etcdMinorOf(observation.version) < etcdMinorOf(to),
  );
  if (last === undefined) return undefined;
  return `Point of no return: once every control plane runs Talos ${to}, etcd migrates its data to version 3.${etcdMinorOf(to)}, and no control plane can be rolled back. The last control plane in this plan is ${last.entry.name}.`;
}
