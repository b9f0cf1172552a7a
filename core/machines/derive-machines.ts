import { later } from '../values/dated.ts';
import type { MacAddress } from '../values/mac-address.ts';
import {
  type Board,
  boardKeyOf,
  type DatedPart,
  earliest,
  type MacSighting,
  mergeAddresses,
  mergeSightings,
} from './board.ts';
import { identityMacs, type MacConflict, type Machine, type MachineId, machineIdOf } from './machine.ts';
import { liveResponders, mergeResponders, type Responder, type Responders, rivalsIn } from './responders.ts';

/**
 * A possible machine: a board that has a UUID, was inspected or stands alone, plus the UUID-less facts about its NICs.
 */
interface Candidate {
  readonly main: Board;
  readonly parts: Board[];
  readonly claims: Map<MacAddress, MacSighting>;
  readonly owned: Set<MacAddress>;
  readonly disputed: Map<MacAddress, Candidate[]>;
  /** UUIDs that others reported with its MAC addresses and that no responding machine has. */
  readonly claimed: Set<string>;
}

export interface DerivedMachine {
  readonly slot: number;
  readonly machine: Machine;
}

/**
 * Derives machines from a set of boards that are connected, directly or transitively, by MAC addresses.
 * A NIC belongs to the responding machine whose latest observation lists it; if there are several, it is in conflict.
 * Otherwise it belongs to the machine last observed with it. Boot requests count only if no machine was ever observed
 * with it, because any host can send one with any MAC address and UUID.
 */
export function deriveMachines(boards: readonly Board[]): readonly DerivedMachine[] {
  const candidates = candidatesOf(boards);
  const claimants = new Map<MacAddress, Candidate[]>();
  for (const candidate of candidates) {
    for (const mac of candidate.claims.keys()) claimants.set(mac, [...(claimants.get(mac) ?? []), candidate]);
  }
  for (const [mac, all] of claimants) assignMacOwner(mac, all);
  for (const lost of candidates.filter(({ owned }) => owned.size === 0)) {
    const [mac] = [...lost.claims].reduce((one, other) => (other[1].last > one[1].last ? other : one));
    const owners = (claimants.get(mac) ?? []).filter(({ owned }) => owned.has(mac));
    lastOf(owners, (one) => timeOf(mac, one))?.parts.push(...lost.parts.map(withoutReading));
  }
  return candidates
    .filter(({ owned }) => owned.size > 0)
    .map((candidate) => ({ slot: candidate.main.slot, machine: machineOf(candidate) }));
}

function candidatesOf(boards: readonly Board[]): Candidate[] {
  const named = boards.filter(hasOwnIdentity);
  const parts = new Map(named.map((board) => [board, new Set([board])]));
  const alone: Candidate[] = [];
  for (const board of boards.filter((one) => !hasOwnIdentity(one))) {
    const sharing = named
      .map((main) => ({ main, last: lastShared(main, board) }))
      .filter(({ last }) => last !== undefined)
      .sort((a, b) => (b.last ?? 0) - (a.last ?? 0) || (a.main.key < b.main.key ? -1 : 1));
    const [best] = sharing;
    if (best === undefined) {
      alone.push(candidateOf(board, [board]));
      continue;
    }
    // Boards with the same UUID whose NICs are shown to be related belong to one machine.
    const group = new Set([board]);
    for (const { main } of sharing.filter(({ main }) => main.key === best.main.key)) {
      for (const part of parts.get(main) ?? []) group.add(part);
    }
    for (const part of group) if (hasOwnIdentity(part)) parts.set(part, group);
  }
  const groups = [...new Set(parts.values())].map((group) => [...group]);
  return [...groups.map((group) => candidateOf(mainOf(group), group)), ...alone];
}

/** A board inspected without a UUID stays without one, even if a boot request pairs a UUID with its MAC address. */
const hasOwnIdentity = ({ key, reading }: Board): boolean => key !== '' || reading !== undefined;

/** Strips the Talos observations, so that a discarded candidate adds facts to a machine but never defines its state. */
const withoutReading = ({ reading: _, readSince: __, ...board }: Board): Board => ({ ...board, answers: new Map() });

/** The earliest seen board that has its own identity. */
function mainOf(parts: readonly Board[]): Board {
  const firstOf = ({ claims }: Board) => Math.min(...claims.values().map(({ first }) => first));
  return parts.filter(hasOwnIdentity).reduce((one, other) => (firstOf(other) < firstOf(one) ? other : one));
}

function candidateOf(main: Board, parts: readonly Board[]): Candidate {
  const claims = new Map<MacAddress, MacSighting>();
  for (const part of parts) {
    for (const [mac, claim] of part.claims) claims.set(mac, mergeSightings(claims.get(mac), claim));
  }
  return { main, parts: [...parts], claims, owned: new Set(), disputed: new Map(), claimed: new Set() };
}

function lastShared(one: Board, other: Board): number | undefined {
  const times = [...other.claims.keys()].flatMap((mac) => one.claims.get(mac)?.last ?? []);
  return times.length === 0 ? undefined : Math.max(...times);
}

function assignMacOwner(mac: MacAddress, all: readonly Candidate[]): void {
  const answering = all.filter(({ parts }) => hasMac(mac, respondersFor(parts)[0]?.reading));
  const read = all.filter(({ parts }) => hasMac(mac, latest(parts, 'reading')));
  const last = lastOf(read.length > 0 ? read : all, (one) => timeOf(mac, one));
  const owners = answering.length > 0 ? answering : all.filter((one) => one === last);
  for (const owner of owners) {
    owner.owned.add(mac);
    const others = owners.filter((other) => other !== owner);
    if (others.length > 0) owner.disputed.set(mac, others);
    for (const { main, claims } of all.filter((other) => !owners.includes(other))) {
      const isRecent = (claims.get(mac)?.last ?? 0) > (latest(owner.parts, 'reading')?.at ?? 0);
      if (main.key !== '' && main.uuid !== undefined && isRecent) owner.claimed.add(main.uuid.value);
    }
  }
}

const hasMac = (mac: MacAddress, reading: Board['reading']): boolean =>
  reading !== undefined && identityMacs(reading.value).includes(mac);

/** When the candidate was last inspected with this NIC or, failing that, last seen with it. */
function timeOf(mac: MacAddress, { parts, claims }: Candidate): number {
  const reading = latest(parts, 'reading');
  return (hasMac(mac, reading) ? reading?.at : claims.get(mac)?.last) ?? 0;
}

const lastOf = (all: readonly Candidate[], time: (candidate: Candidate) => number): Candidate | undefined =>
  all.reduce<Candidate | undefined>((one, other) => {
    const difference = one === undefined ? 1 : time(other) - time(one);
    return difference > 0 || (difference === 0 && other.main.key < (one?.main.key ?? '')) ? other : one;
  }, undefined);

function machineOf(candidate: Candidate): Machine {
  const { parts, claims, disputed, claimed } = candidate;
  const macs = macsOf(candidate);
  const uuid = uuidOf(candidate);
  const addresses = [...parts.map((part) => part.addresses).reduce(mergeAddresses, new Map())];
  const [address] = addresses[0] ?? [];
  const boot = latest(parts, 'boot')?.value;
  const reading = latest(parts, 'reading');
  const answers = respondersFor(parts);
  const live = answers[0]?.reading;
  const rivals = rivalsIn(answers);
  const conflicts = macs.flatMap((mac): MacConflict[] => {
    const others = disputed.get(mac);
    return others === undefined ? [] : [{ mac, others: others.map(nameOf).sort() }];
  });
  return {
    id: idOf(candidate),
    macs,
    ...(uuid === undefined ? {} : { uuid }),
    ...(address === undefined ? {} : { address }),
    ...(addresses.length < 2 ? {} : { addresses: addresses.map(([one, at]) => ({ address: one, at })) }),
    ...(boot === undefined ? {} : { boot }),
    ...(live === undefined ? {} : { talos: live.value }),
    ...(reading === undefined ? {} : { lastReading: { at: reading.at, observation: reading.value } }),
    ...earliest(parts),
    firstSeen: Math.min(...claims.values().map(({ first }) => first)),
    lastSeen: Math.max(...claims.values().map(({ last }) => last)),
    ...(claimed.size === 0 ? {} : { claimed: [...claimed].sort() }),
    ...(conflicts.length === 0 ? {} : { conflicts }),
    ...(rivals.length === 0 ? {} : { rivals }),
  };
}

const respondersFor = (parts: readonly Board[]): readonly Responder[] =>
  liveResponders(parts.map(({ answers }) => answers).reduce<Responders>(mergeResponders, new Map()));

/** Prefers the UUID as Talos reports it. Firmware may use the other byte order, and a machine needs one stable name. */
function uuidOf({ main, parts }: Candidate): string | undefined {
  const read = latest(parts, 'reading')?.value.uuid;
  if (main.key !== '' && boardKeyOf(read) === main.key) return read;
  return (main.uuid ?? latest(parts, 'uuid'))?.value;
}

/** In order of first sighting. */
function macsOf({ claims, owned }: Candidate): readonly MacAddress[] {
  const firstOf = (mac: MacAddress) => claims.get(mac)?.first ?? 0;
  return [...owned].sort((a, b) => firstOf(a) - firstOf(b) || (a < b ? -1 : 1));
}

/** A MAC address that is in conflict cannot identify a machine on its own. */
function idOf(candidate: Candidate): MachineId {
  const macs = macsOf(candidate);
  const own = macs.find((mac) => !candidate.disputed.has(mac));
  if (own !== undefined) return machineIdOf(own);
  return `${macs[0] ?? ''}/${candidate.main.key}` as MachineId;
}

const nameOf = (candidate: Candidate): string => candidate.main.uuid?.value ?? macsOf(candidate)[0] ?? '';

function latest<Part extends DatedPart>(parts: readonly Board[], part: Part): Board[Part] {
  return parts.reduce<Board[Part]>(
    (found, board) => later<unknown>(found, board[part]) as Board[Part],
    undefined as Board[Part],
  );
}
