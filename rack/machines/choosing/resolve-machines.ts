import type { Machine } from '../../../core/machines/machine.ts';
import { latestOf, machinesJoined, machinesWithUuid, type Rack } from '../../../core/machines/rack.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import { isSameUuid } from '../../../core/values/smbios-uuid.ts';
import { reasonOfClasses } from '../../file/classes/class-of-machine.ts';
import { describeConflict } from '../describe-conflict.ts';
import { entriesNear } from './entries-near.ts';

export type Resolution =
  | { readonly kind: 'absent' }
  | { readonly kind: 'found'; readonly machine: Machine }
  /** There is a machine for the entry, but not one and for this entry alone: nothing is written on it. */
  | { readonly kind: 'held'; readonly reason: string };

/** What a machine says of itself, whether its firmware or its Talos speaks. */
export type Identity = Pick<Machine, 'macs' | 'uuid' | 'claimed' | 'talos'>;

/**
 * Whether a machine is the one that an entry means. A MAC address must be one of its own; a UUID must not
 * contradict, and is enough by itself when the entry names no MAC address. While it does not answer, every UUID that was told with its
 * cards may be its own: one packet of somebody else contradicts nothing.
 */
export function isMeant(entry: MachineSpec, { macs, uuid, claimed = [], talos }: Identity): boolean {
  const told = [uuid, ...(talos === undefined ? claimed : [])].filter((one) => one !== undefined);
  const { uuid: wanted } = entry;
  const isSame = wanted !== undefined && told.some((one) => isSameUuid(wanted, one));
  if (entry.mac === undefined) return isSame;
  return macs.includes(entry.mac) && (isSame || wanted === undefined || told.length === 0);
}

/**
 * The entries that mean a machine: more than one is a mistake in the rack file. Of a machine that does not answer, the one that names its
 * card counts, since the UUID of another machine is easily told.
 */
export function entriesOf(machine: Identity, { machines }: Pick<RackSpec, 'machines'>): readonly MachineSpec[] {
  const { macs, uuid, claimed = [] } = machine;
  const uuids = uuid === undefined ? claimed : [uuid, ...claimed];
  const all = entriesNear({ macs, uuids }, machines).filter((one) => isMeant(one, machine));
  const byCard = all.filter(({ mac }) => mac !== undefined);
  return machine.talos === undefined && byCard.length > 0 ? byCard : all;
}

/** Whether a machine is nobody else's: one that has the MAC address of an entry and contradicts its UUID is not meant, either. */
export const isConcerned = (entry: MachineSpec, machine: Identity): boolean =>
  isMeant(entry, machine) || (entry.mac !== undefined && machine.macs.includes(entry.mac));

/** All machines that an entry means, and no other entry before it: looked for among few, whatever the size of the rack. */
function machinesMeant(entry: MachineSpec, spec: RackSpec, rack: Rack): readonly Machine[] {
  const { mac, uuid } = entry;
  const near = mac === undefined ? machinesWithUuid(rack, uuid ?? '') : machinesJoined(rack, [mac]);
  return near.filter((one) => isMeant(entry, one) && entriesOf(one, spec).includes(entry));
}

/** The one machine of an entry: found only when it means no other machine, and no other entry means it. */
export function resolveMachine(entry: MachineSpec, spec: RackSpec, rack: Rack): Resolution {
  const meant = machinesMeant(entry, spec, rack);
  const machine = meant.find(({ lastReading }) => lastReading !== undefined) ?? meant[0];
  if (machine === undefined) return { kind: 'absent' };
  const reason = reasonToHold(machine, spec, rack);
  return reason === undefined ? { kind: 'found', machine } : { kind: 'held', reason };
}

/** Why a machine is not touched, in words; `undefined` when it is the one machine of exactly one entry. */
export function reasonToHold(machine: Machine, spec: RackSpec, rack: Rack): string | undefined {
  const conflict = describeConflict(machine);
  if (conflict !== undefined) return conflict;
  const [entry, ...more] = entriesOf(machine, spec);
  if (entry === undefined) {
    const near = spec.machines.find((one) => one.mac !== undefined && machine.macs.includes(one.mac));
    if (near === undefined) return reasonOfClasses(machine, spec);
    return `it has the MAC address of ${near.name}, but its UUID is ${String(machine.uuid)}, not ${String(near.uuid)}`;
  }
  if (more.length > 0) return `the rack file means it with ${[entry, ...more].map((one) => one.name).join(' and ')}`;
  const others = machinesMeant(entry, spec, rack).filter(
    (one) => one.id !== machine.id && (one.lastReading !== undefined || mayBeBooting(one, machine, rack)),
  );
  if (others.length === 0) return undefined;
  const macs = others.map((one) => one.macs.join(' ')).join(', ');
  return `another machine (${macs}) has the same UUID ${String(machine.uuid)}; give ${entry.name} a mac in the rack file`;
}

/** From the last boot request to an answer, also of a machine that fetches Talos slowly. */
const bootTime: Millis = minutes(10);

/**
 * Whether somebody who was never read may turn out to be the machine that another one answers as. Anybody can ask to boot with its UUID, so
 * that counts only if he did before the other one was read, and then only for as long as one boot takes, however often he asks: both are
 * given Talos, and it shows.
 */
const mayBeBooting = (
  { firstSeen = 0, lastSeen = 0 }: Machine,
  { talos, readSince = 0 }: Machine,
  rack: Rack,
): boolean => talos !== undefined && firstSeen < readSince && latestOf(rack) - Math.min(lastSeen, readSince) < bootTime;
