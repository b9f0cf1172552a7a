import type { MacAddress } from '../values/mac-address.ts';
import { emptyIndex, getText, setText, type TextIndex } from '../values/text-index.ts';
import { at, emptyVector, put, type Vector } from '../values/vector.ts';
import { type Board, boardKeyOf, joinBoards } from './board.ts';
import { deriveMachines } from './derive-machines.ts';
import type { Machine } from './machine.ts';

/** An indexed store of boards and of the machines derived from them. */
export interface RackBook {
  readonly boards: Vector<Board>;
  /** Each machine is stored at the slot of its main board. */
  readonly machines: Vector<Machine>;
  readonly boardsOfMac: TextIndex<readonly number[]>;
  readonly machinesOfMac: TextIndex<readonly number[]>;
  readonly machinesOfUuid: TextIndex<readonly number[]>;
  readonly slots: number;
  readonly size: number;
  /** Time of the latest fact. */
  readonly latest: number;
}

export const emptyBook: RackBook = {
  boards: emptyVector,
  machines: emptyVector,
  boardsOfMac: emptyIndex,
  machinesOfMac: emptyIndex,
  machinesOfUuid: emptyIndex,
  slots: 0,
  size: 0,
  latest: 0,
};

export const boardsAt = ({ boards }: RackBook, slots: Iterable<number>): readonly Board[] =>
  [...slots].flatMap((slot) => at(boards, slot) ?? []);

export const machinesAt = ({ machines }: RackBook, slots: readonly number[] = []): readonly Machine[] =>
  slots.flatMap((slot) => at(machines, slot) ?? []);

/** The slots of the boards seen with any of these MAC addresses. */
export const boardsWith = ({ boardsOfMac }: RackBook, macs: Iterable<MacAddress>): readonly number[] => [
  ...new Set([...macs].flatMap((mac) => getText(boardsOfMac, mac) ?? [])),
];

export const replaceBoard = (book: RackBook, board: Board): RackBook => ({
  ...book,
  boards: put(book.boards, board.slot, board),
});

/** Merges a board with all boards that have the same UUID and share one of its MAC addresses. */
export function tell(book: RackBook, said: Board): RackBook {
  const same = boardsAt(book, boardsWith(book, said.claims.keys())).filter(({ key }) => key === said.key);
  const joined = same.reduce((all, board) => joinBoards(board, all), said);
  const gone = new Set(same.map(({ slot }) => slot).filter((slot) => slot !== joined.slot));
  let told: RackBook = replaceBoard({ ...book, slots: Math.max(book.slots, joined.slot + 1) }, joined);
  for (const slot of gone) told = setMachine({ ...told, boards: put(told.boards, slot, undefined) }, slot, undefined);
  let { boardsOfMac } = told;
  for (const mac of joined.claims.keys()) {
    const slots = getText(boardsOfMac, mac) ?? [];
    if (slots.includes(joined.slot) && !slots.some((slot) => gone.has(slot))) continue;
    const others = slots.filter((slot) => slot !== joined.slot && !gone.has(slot));
    boardsOfMac = setText(boardsOfMac, mac, [...others, joined.slot]);
  }
  return { ...told, boardsOfMac };
}

/**
 * Any host can send boot requests with a machine's MAC address and a new UUID each time, so only the most recent are
 * retained.
 */
const mostClaims = 8;

/** Evicts the oldest board that claims this MAC address without having been inspected, if there are too many. */
export function forgetClaim(book: RackBook, { claims }: Board): RackBook {
  const claiming = boardsAt(book, boardsWith(book, claims.keys())).filter(
    (one) => one.key !== '' && one.reading === undefined && one.claims.size === 1,
  );
  if (claiming.length <= mostClaims) return book;
  const lastOf = (board: Board) => Math.max(...board.claims.values().map(({ last }) => last));
  return without(
    book,
    claiming.reduce((one, other) => (lastOf(other) < lastOf(one) ? other : one)),
  );
}

/** Removes the boards with these MAC addresses and all boards connected to them. */
export function forget(book: RackBook, macs: readonly MacAddress[]): RackBook {
  return boardsAround(book, macs).reduce(without, book);
}

function without(book: RackBook, { slot, claims }: Board): RackBook {
  const left = setMachine({ ...book, boards: put(book.boards, slot, undefined) }, slot, undefined);
  return { ...left, boardsOfMac: move(left.boardsOfMac, slot, [...claims.keys()], []) };
}

/** Derives the machines again for all boards connected to this one. */
export function settle(book: RackBook, said: Board): RackBook {
  const reached = boardsAround(book, said.claims.keys());
  const derived = new Map(deriveMachines(reached).map(({ slot, machine }) => [slot, machine]));
  return reached.reduce((settled, { slot }) => setMachine(settled, slot, derived.get(slot)), book);
}

/** All boards connected to these MAC addresses, directly or transitively. */
export function boardsAround(book: RackBook, macs: Iterable<MacAddress>): readonly Board[] {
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

function setMachine(book: RackBook, slot: number, machine: Machine | undefined): RackBook {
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
  index: TextIndex<readonly number[]>,
  slot: number,
  from: readonly string[],
  to: readonly string[],
): TextIndex<readonly number[]> {
  let moved = index;
  for (const key of from.filter((one) => !to.includes(one))) {
    const others = (getText(moved, key) ?? []).filter((other) => other !== slot);
    moved = setText(moved, key, others.length === 0 ? undefined : others);
  }
  for (const key of to.filter((one) => !from.includes(one))) {
    moved = setText(moved, key, [...(getText(moved, key) ?? []), slot]);
  }
  return moved;
}
