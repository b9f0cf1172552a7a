import type { MacAddress } from '../values/mac-address.ts';
import { getByKey } from '../values/string-map.ts';
import { type Board, boardKeyOf } from './board.ts';
import { type BootSighting, identityMacs, type Machine, type MachineId, type TalosObservation } from './machine.ts';
import { MachineMap } from './machine-map.ts';
import {
  addBoard,
  boardsAt,
  boardsWith,
  connectedBoards,
  emptyStore,
  evictOldestClaim,
  machinesAt,
  type RackStore,
  rederiveMachines,
  removeBoards,
  replaceBoard,
} from './rack-store.ts';
import { markUnreachable, respondersOf } from './responders.ts';

/**
 * An observation. Facts are the only link between the boot loop and the plan loop. `at` is in epoch milliseconds and
 * defaults to just after the latest fact.
 */
export type Fact = { readonly at?: number } & (
  | { readonly kind: 'boot'; readonly mac: MacAddress; readonly uuid?: string; readonly boot: BootSighting }
  | { readonly kind: 'address'; readonly mac: MacAddress; readonly address: string; readonly uuid?: string }
  /** `since`: when the read started, in epoch milliseconds. Defaults to `at`. */
  | { readonly kind: 'talos'; readonly observation: TalosObservation; readonly since?: number }
  /** The machine became unreachable at this address. */
  | { readonly kind: 'silent'; readonly id: MachineId; readonly address: string }
  /** A machine recorded by an earlier run. Valid for its identity, never for its current state. */
  | { readonly kind: 'known'; readonly machine: KnownMachine }
);

export type KnownMachine = Pick<Machine, 'macs' | 'uuid' | 'address' | 'addresses' | 'boot' | 'lastReading'> & {
  readonly firstSeen: number;
  readonly lastSeen: number;
};

/** All machines seen so far. Immutable: each fact yields a new rack, in nearly constant time. */
export interface Rack {
  readonly machines: ReadonlyMap<MachineId, Machine>;
  /** The store that the machines are derived from; absent for a rack built by hand. */
  readonly book?: RackStore;
}

/**
 * Applies a fact to the rack. Two sightings are the same machine if they share the MAC address of a physical link and
 * their UUIDs do not conflict. A UUID alone never merges machines, because boards ship with duplicate or blank ones.
 * The result does not depend on the order of facts, provided that their times differ.
 */
export function observe(rack: Rack, fact: Fact): Rack {
  const book = rack.book ?? emptyStore;
  const at = fact.at ?? book.latest + 1;
  if (fact.kind === 'silent') return applyUnreachable(book, rack, fact, at);
  const reported = boardOf(fact, at, book.slots);
  if (reported.claims.size === 0) return rack;
  const updated = addBoard({ ...book, latest: Math.max(book.latest, at) }, reported);
  return rackOf(rederiveMachines(evictOldestClaim(updated, reported), reported));
}

/** Removes all facts about the machines with these MAC addresses. */
export const forgetMachines = (rack: Rack, macs: readonly MacAddress[]): Rack =>
  rack.book === undefined ? rack : rackOf(removeBoards(rack.book, macs));

export function machineWithMac(rack: Rack, mac: MacAddress): Machine | undefined {
  const { book } = rack;
  if (book === undefined) return rack.machines.values().find((machine) => machine.macs.includes(mac));
  return machinesAt(book, getByKey(book.machinesOfMac, mac)).reduce<Machine | undefined>(
    (last, other) => ((other.lastSeen ?? 0) >= (last?.lastSeen ?? 0) ? other : last),
    undefined,
  );
}

/** The machines that report this UUID, in either byte order. There are several if boards share it. */
export function machinesWithUuid(rack: Rack, uuid: string): readonly Machine[] {
  const key = boardKeyOf(uuid);
  const isThis = (machine: Machine) =>
    machine.uuid === uuid || (key !== '' && machine.uuid !== undefined && boardKeyOf(machine.uuid) === key);
  const { book } = rack;
  // Placeholder UUIDs are not indexed.
  if (book === undefined || key === '') return [...rack.machines.values()].filter(isThis);
  return machinesAt(book, getByKey(book.machinesOfUuid, key));
}

/** The machines connected to these MAC addresses. Excludes those that only share a UUID, which may be thousands. */
export function connectedMachines(rack: Rack, macs: readonly MacAddress[]): readonly Machine[] {
  const { book } = rack;
  if (book === undefined) return [...rack.machines.values()];
  const slots = connectedBoards(book, macs).map(({ slot }) => slot);
  return machinesAt(book, slots);
}

/**
 * The machines that a fact about these MAC addresses can affect: those connected to them and those with the same UUID.
 */
export function affectedMachines(rack: Rack, macs: readonly MacAddress[]): readonly Machine[] {
  const around = connectedMachines(rack, macs);
  const alike = around.flatMap(({ uuid }) => (boardKeyOf(uuid) === '' ? [] : machinesWithUuid(rack, uuid ?? '')));
  return [...new Set([...around, ...alike])];
}

/** The MAC addresses that a fact is about. */
export function macsOfFact(fact: Fact, rack: Rack): readonly MacAddress[] {
  switch (fact.kind) {
    case 'boot':
    case 'address':
      return [fact.mac];
    case 'talos':
      return identityMacs(fact.observation);
    case 'known':
      return fact.machine.macs;
    case 'silent':
      return rack.machines.get(fact.id)?.macs ?? [];
  }
}

/** Time of the latest fact. */
export const latestFactTime = ({ book }: Rack): number => book?.latest ?? 0;

function boardOf(fact: Exclude<Fact, { kind: 'silent' }>, at: number, slot: number): Board {
  const board = (macs: readonly MacAddress[], uuid: string | undefined, more: Partial<Board>, first = at): Board => ({
    slot,
    key: boardKeyOf(uuid),
    claims: new Map(macs.map((mac) => [mac, { first, last: at }])),
    addresses: new Map(),
    answers: new Map(),
    ...(uuid === undefined ? {} : { uuid: { at, value: uuid } }),
    ...more,
  });
  switch (fact.kind) {
    case 'boot':
      return board([fact.mac], fact.uuid, { boot: { at, value: fact.boot } });
    case 'address':
      return board([fact.mac], fact.uuid, { addresses: new Map([[fact.address, at]]) });
    case 'talos': {
      const { observation, since = at } = fact;
      return board(identityMacs(observation), observation.uuid, {
        reading: { at, value: observation },
        readSince: at,
        answers: respondersOf(observation, since, at),
        addresses: new Map([[observation.address, at]]),
      });
    }
    case 'known': {
      const { macs, uuid, address, addresses = [], boot, lastReading, firstSeen } = fact.machine;
      const others = addresses.filter((one) => one.address !== address).map((one) => [one.address, one.at] as const);
      const parts: Partial<Board> = {
        ...(address === undefined ? {} : { addresses: new Map([[address, at], ...others]) }),
        ...(boot === undefined ? {} : { boot: { at, value: boot } }),
        ...(lastReading === undefined
          ? {}
          : { reading: { at: lastReading.at, value: lastReading.observation }, readSince: lastReading.at }),
      };
      return board(macs, uuid, parts, firstSeen);
    }
  }
}

function applyUnreachable(book: RackStore, rack: Rack, { id, address }: Fact & { kind: 'silent' }, at: number): Rack {
  const macs = rack.machines.get(id)?.macs ?? [];
  let updated: RackStore = { ...book, latest: Math.max(book.latest, at) };
  for (const board of boardsAt(book, boardsWith(book, macs))) {
    const unreachable: Board = { ...board, answers: markUnreachable(board.answers, address, at) };
    updated = rederiveMachines(replaceBoard(updated, unreachable), unreachable);
  }
  return rackOf(updated);
}

function rackOf(book: RackStore): Rack {
  return { machines: new MachineMap(book), book };
}

export const emptyRack: Rack = rackOf(emptyStore);
