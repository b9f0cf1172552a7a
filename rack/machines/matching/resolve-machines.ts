import type { Machine } from '../../../core/machines/machine.ts';
import { connectedMachines, latestFactTime, machinesWithUuid, type Rack } from '../../../core/machines/rack.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import { isSameUuid } from '../../../core/values/smbios-uuid.ts';
import { explainUnassigned } from '../../file/classes/match-class.ts';
import { describeConflict } from '../describe-conflict.ts';
import { candidateEntries } from './candidate-entries.ts';

export type Resolution =
  | { readonly kind: 'absent' }
  | { readonly kind: 'found'; readonly machine: Machine }
  /** A machine matches, but not one to one, so nothing is written to it. */
  | { readonly kind: 'held'; readonly reason: string };

/** The identifiers that a machine reports, from firmware or Talos. */
export type Identity = Pick<Machine, 'macs' | 'uuid' | 'claimed' | 'talos'>;

/**
 * Whether a machine matches an entry. It must have the entry's MAC address and no conflicting UUID; if the entry has no
 * MAC address, the UUID alone decides. While the machine is unreachable, any UUID reported with its MAC addresses
 * counts as its own, so that one spoofed packet cannot cause a mismatch.
 */
export function matchesEntry(entry: MachineSpec, { macs, uuid, claimed = [], talos }: Identity): boolean {
  const reported = [uuid, ...(talos === undefined ? claimed : [])].filter((one) => one !== undefined);
  const { uuid: wanted } = entry;
  const isSame = wanted !== undefined && reported.some((one) => isSameUuid(wanted, one));
  if (entry.mac === undefined) return isSame;
  return macs.includes(entry.mac) && (isSame || wanted === undefined || reported.length === 0);
}

/**
 * The entries that match a machine; more than one is an error in the rack file. For an unreachable machine, a MAC
 * address match takes precedence, because a UUID is easy to spoof.
 */
export function entriesOf(machine: Identity, { machines }: Pick<RackSpec, 'machines'>): readonly MachineSpec[] {
  const { macs, uuid, claimed = [] } = machine;
  const uuids = uuid === undefined ? claimed : [uuid, ...claimed];
  const all = candidateEntries({ macs, uuids }, machines).filter((one) => matchesEntry(one, machine));
  const byMac = all.filter(({ mac }) => mac !== undefined);
  return machine.talos === undefined && byMac.length > 0 ? byMac : all;
}

/** Whether an entry reserves a machine: it matches, or it has the entry's MAC address with a conflicting UUID. */
export const isReservedBy = (entry: MachineSpec, machine: Identity): boolean =>
  matchesEntry(entry, machine) || (entry.mac !== undefined && machine.macs.includes(entry.mac));

/**
 * The machines that match an entry with no other entry taking precedence. Uses indexes, so the rack size does not
 * matter.
 */
function matchingMachines(entry: MachineSpec, spec: RackSpec, rack: Rack): readonly Machine[] {
  const { mac, uuid } = entry;
  const near = mac === undefined ? machinesWithUuid(rack, uuid ?? '') : connectedMachines(rack, [mac]);
  return near.filter((one) => matchesEntry(entry, one) && entriesOf(one, spec).includes(entry));
}

/** Resolves an entry to its machine. `found` requires a one-to-one match. */
export function resolveMachine(entry: MachineSpec, spec: RackSpec, rack: Rack): Resolution {
  const matching = matchingMachines(entry, spec, rack);
  const machine = matching.find(({ lastReading }) => lastReading !== undefined) ?? matching[0];
  if (machine === undefined) return { kind: 'absent' };
  const reason = reasonToHold(machine, spec, rack);
  return reason === undefined ? { kind: 'found', machine } : { kind: 'held', reason };
}

/** Why a machine is held; `undefined` if it matches exactly one entry and no other machine does. */
export function reasonToHold(machine: Machine, spec: RackSpec, rack: Rack): string | undefined {
  const conflict = describeConflict(machine);
  if (conflict !== undefined) return conflict;
  const [entry, ...more] = entriesOf(machine, spec);
  if (entry === undefined) {
    const near = spec.machines.find((one) => one.mac !== undefined && machine.macs.includes(one.mac));
    if (near === undefined) return explainUnassigned(machine, spec);
    return `it has the MAC address of ${near.name}, but its UUID is ${String(machine.uuid)}, not ${String(near.uuid)}`;
  }
  if (more.length > 0)
    return `it matches the rack file entries ${[entry, ...more].map((one) => one.name).join(' and ')}`;
  const others = matchingMachines(entry, spec, rack).filter(
    (one) => one.id !== machine.id && (one.lastReading !== undefined || mayBeBooting(one, machine, rack)),
  );
  if (others.length === 0) return undefined;
  const macs = others.map((one) => one.macs.join(' ')).join(', ');
  return `another machine (${macs}) has the same UUID ${String(machine.uuid)}; give ${entry.name} a mac in the rack file`;
}

/** Time from the last boot request until Talos responds, allowing for a slow download. */
const bootTime: Millis = minutes(10);

/**
 * Whether an uninspected machine may yet turn out to be the real owner of a responding machine's UUID. Any host can
 * send a boot request with that UUID, so it counts only if it came before the responder was inspected, and only for one
 * boot time however often it repeats. Both are offered Talos, which settles the question.
 */
const mayBeBooting = (
  { firstSeen = 0, lastSeen = 0 }: Machine,
  { talos, readSince = 0 }: Machine,
  rack: Rack,
): boolean =>
  talos !== undefined && firstSeen < readSince && latestFactTime(rack) - Math.min(lastSeen, readSince) < bootTime;
