import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { canonicalUuid } from '../../../core/values/smbios-uuid.ts';

/** Rack file positions, keyed by the MAC address or UUID that an entry needs in order to match. */
type Index = ReadonlyMap<string, readonly number[]>;

/** Built once per rack file. */
const indexes = new WeakMap<readonly MachineSpec[], Index>();

/**
 * The only entries that can match a machine with one of these MAC addresses or UUIDs, in rack file order. The lookup
 * time does not depend on the size of the rack.
 */
export function candidateEntries(
  { macs, uuids }: { readonly macs: readonly string[]; readonly uuids: readonly string[] },
  machines: readonly MachineSpec[],
): readonly MachineSpec[] {
  const index = indexes.get(machines) ?? indexOf(machines);
  indexes.set(machines, index);
  const keys = new Set([...macs, ...uuids.map(canonicalUuid)]);
  const places = Array.from(keys).flatMap((key) => index.get(key) ?? []);
  return places.toSorted((one, other) => one - other).flatMap((at) => machines[at] ?? []);
}

const indexOf = (machines: readonly MachineSpec[]): Index =>
  Map.groupBy(machines.keys(), (at) => {
    const { mac, uuid = '' } = machines[at] ?? {};
    return mac ?? canonicalUuid(uuid);
  });
