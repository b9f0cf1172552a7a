import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { MacAddress } from '../../../core/values/mac-address.ts';
import { canonicalUuid } from '../../../core/values/smbios-uuid.ts';

/** The identifiers that a machine reports. */
interface ReportedIdentity {
  readonly macs: readonly MacAddress[];
  readonly uuid?: string | undefined;
}

/**
 * Builds a constant-time test for whether the rack file lists a machine by MAC address or UUID. It runs for every
 * packet. Use `resolveMachine` to find the entry and whether the machine is held.
 */
export function listedMachineMatcher({ machines }: Pick<RackSpec, 'machines'>): (machine: ReportedIdentity) => boolean {
  const named = new Set<MacAddress>(machines.flatMap(({ mac }) => mac ?? []));
  const uuids = new Set(machines.flatMap(({ uuid }) => (uuid === undefined ? [] : [canonicalUuid(uuid)])));
  /** Caches the last result: a thousand unknown machines may report the same UUID in a row. */
  let last = { uuid: '', isNamed: false };
  const isNamedUuid = (uuid: string) => {
    if (uuid !== last.uuid) last = { uuid, isNamed: uuids.has(canonicalUuid(uuid)) };
    return last.isNamed;
  };
  return ({ macs, uuid }) => macs.some((mac) => named.has(mac)) || (uuid !== undefined && isNamedUuid(uuid));
}
