import type { MacAddress } from '../values/mac-address.ts';
import { emptyStringMap, getByKey, type StringMap, setByKey } from '../values/string-map.ts';
import { at, emptyVector, put, type Vector } from '../values/vector.ts';
import { type Board, boardKeyOf, mergeBoards } from './board.ts';
import { deriveMachines } from './derive-machines.ts';
import type { Machine } from './machine.ts';

/** An indexed store of boards and of the machines derived from them. */
export interface RackStore {
  readonly boards: Vector<Board>;
  /** Each machine is stored at the slot of its main board. */
  readonly machines: Vector<Machine>;
  readonly boardsOfMac: StringMap<readonly number[]>;
  readonly machinesOfMac: StringMap<readonly number[]>;
  readonly machinesOfUuid: StringMap<readonly number[]>;
  readonly slots: number;
  readonly size: number;
  /** Time of the latest fact. */
  readonly latest: number;
}

export const emptyStore: RackStore = {
  boards: emptyVector,
  machines: emptyVector,
  boardsOfMac: emptyStringMap,
  machinesOfMac: emptyStringMap,
  machinesOfUuid: emptyStringMap,
  slots: 0,
  size: 0,
  latest: 0,
};

export const boardsAt = ({ boards }: RackStore, slots: Iterable<number>): readonly Board[] =>
  [...slots].flatMap((slot) => at(boards, slot) ?? []);

export const machinesAt = ({ machines }: RackStore, slots: readonly number[] = []): readonly Machine[] =>
  slots.flatMap((slot) => at(machines, slot) ?? []);

/** The slots of the boards seen with any of these MAC addresses. */
export const boardsWith = ({ boardsOfMac }: RackStore, macs: Iterable<MacAddress>): readonly number[] => [
  ...new Set([...macs].flatMap((mac) => getByKey(boardsOfMac, mac) ?? [])),
];

export const replaceBoard = (book: RackStore, board: Board): RackStore => ({
  ...book,
  boards: put(book.boards, board.slot, board),
});

/** Merges a board with all boards that have the same UUID and share one of its MAC addresses. */
export function addBoard(book: RackStore, reported: Board): RackStore {
  const same = boardsAt(book, boardsWith(book, reported.claims.keys())).filter(({ key }) => key === reported.key);
  const joined = same.reduce((all, board) => mergeBoards(board, all), reported);
  const gone = new Set(same.map(({ slot }) => slot).filter((slot) => slot !== joined.slot));
  let updated: RackStore = replaceBoard({ ...book, slots: Math.max(book.slots, joined.slot + 1) }, joined);
  for (const slot of gone)
    updated = setMachine({ ...updated, boards: put(updated.boards, slot, undefined) }, slot, undefined);
  let { boardsOfMac } = updated;
  for (const mac of joined.claims.keys()) {
    const slots = getByKey(boardsOfMac, mac) ?? [];
    if (slots.includes(joined.slot) && !slots.some((slot) => gone.has(slot))) continue;
    const others = slots.filter((slot) => slot !== joined.slot && !gone.has(slot));
    boardsOfMac = setByKey(boardsOfMac, mac, [...others, joined.slot]);
  }
  return { ...updated, boardsOfMac };
}

/**
 * Any host can send boot requests with a machine's MAC address and a new UUID each time, so only the most recent are
 * retained.
 */
const maxClaims = 8;

/** Evicts the oldest board that claims this MAC address without having been inspected, if there are too many. */
export function evictOldestClaim(book: RackStore, { claims }: Board): RackStore {
  const claiming = boardsAt(book, boardsWith(book, claims.keys())).filter(
    (one) => one.key !== '' && one.reading === undefined && one.claims.size === 1,
  );
  if (claiming.length <= maxClaims) return book;
  const lastOf = (board: Board) => Math.max(...board.claims.values().map(({ last }) => last));
  return removeBoard(
    book,
    claiming.reduce((one, other) => (lastOf(other) < lastOf(one) ? other : one)),
  );
}

/** Removes the boards with these MAC addresses and all boards connected to them. */
export function removeBoards(book: RackStore, macs: readonly MacAddress[]): RackStore {
  return connectedBoards(book, macs).reduce(removeBoard, book);
}

function removeBoard(book: RackStore, { slot, claims }: Board): RackStore {
  const left = setMachine({ ...book, boards: put(book.boards, slot, undefined) }, slot, undefined);
  return { ...left, boardsOfMac: move(left.boardsOfMac, slot, [...claims.keys()], []) };
}

/** Derives the machines again for all boards connected to this one. */
export function rederiveMachines(book: RackStore, reported: Board): RackStore {
  const reached = connectedBoards(book, reported.claims.keys());
  const derived = new Map(deriveMachines(reached).map(({ slot, machine }) => [slot, machine]));
  return reached.reduce((settled, { slot }) => setMachine(settled, slot, derived.get(slot)), book);
}

/** All boards connected to these MAC addresses, directly or transitively. */
export function connectedBoards(book: RackStore, macs: Iterable<MacAddress>): readonly Board[] {
  const reached = new Map<number, Board>();
  const waiting = [...boardsWith(book, macs)];
  for (let slot = waiting.pop(); slot !== undefined; slot = waiting.pop()) {
    const board = reached.has(slot) ? undefined : at(book.boards, slot);
    if (board === undefined) continue;
    reached.set(slot, board);
    waiting.push(...boardsWith(book, board.claims.keys()));
  }
  return [...reached.values()];
}

function setMachine(book: RackStore, slot: number, machine: Machine | undefined): RackStore {
  const before = at(book.machines, slot);
  if (before === undefined && machine === undefined) return book;
  const keysOf = (one: Machine | undefined) =>
    one === undefined ? [] : [boardKeyOf(one.uuid)].filter((key) => key !== '');
  return {
    ...book,
    machines: put(book.machines, slot, machine),
    machinesOfMac: move(book.machinesOfMac, slot, before?.macs ?? [], machine?.macs ?? []),
    machinesOfUuid: move(book.machinesOfUuid, slot, keysOf(before), keysOf(machine)),
    size: book.size - (before === undefined ? 0 : 1) + (machine === undefined ? 0 : 1),
  };
}

/** Removes the slot from keys that are only in `from`, and adds it to keys that are only in `to`. */
function move(
  index: StringMap<readonly number[]>,
  slot: number,
  from: readonly string[],
  to: readonly string[],
): StringMap<readonly number[]> {
  let moved = index;
  for (const key of from.filter((one) => !to.includes(one))) {
    const others = (getByKey(moved, key) ?? []).filter((other) => other !== slot);
    moved = setByKey(moved, key, others.length === 0 ? undefined : others);
  }
  for (const key of to.filter((one) => !from.includes(one))) {
    moved = setByKey(moved, key, [...(getByKey(moved, key) ?? []), slot]);
  }
  return moved;
}
