import { type Dated, later } from '../values/dated.ts';
import type { MacAddress } from '../values/mac-address.ts';
import { canonicalUuid, isIdentifyingUuid } from '../values/smbios-uuid.ts';
import type { BootSighting, TalosObservation } from './machine.ts';
import { mergeResponders, type Responders } from './responders.ts';

/** When a MAC address was first and last seen on a board. */
export interface MacSighting {
  readonly first: number;
  readonly last: number;
}

/**
 * Everything reported under one UUID for a group of related NICs. A machine is one board, or several if some of its
 * facts had no UUID. A board only accumulates facts, and the result does not depend on their order.
 */
export interface Board {
  readonly slot: number;
  /** The canonical UUID; empty if none was reported or it is a placeholder. */
  readonly key: string;
  readonly claims: ReadonlyMap<MacAddress, MacSighting>;
  /** As reported. */
  readonly uuid?: Dated<string>;
  /** Each address that the board has used, and when it was last seen there. */
  readonly addresses: ReadonlyMap<string, number>;
  readonly boot?: Dated<BootSighting>;
  /** The latest Talos observation, possibly from an earlier run. */
  readonly reading?: Dated<TalosObservation>;
  /** The earliest known Talos observation time. */
  readonly readSince?: number;
  /** The responses received for it in this run. */
  readonly answers: Responders;
}

export const boardKeyOf = (uuid: string | undefined): string =>
  uuid !== undefined && isIdentifyingUuid(uuid) ? canonicalUuid(uuid) : '';

/** Merges two boards that turn out to be the same. */
export function mergeBoards(one: Board, other: Board): Board {
  const claims = new Map(one.claims);
  for (const [mac, claim] of other.claims) claims.set(mac, mergeSightings(claims.get(mac), claim));
  return {
    slot: Math.min(one.slot, other.slot),
    key: one.key,
    claims,
    ...dated('uuid', one, other),
    addresses: mergeAddresses(one.addresses, other.addresses),
    answers: mergeResponders(one.answers, other.answers),
    ...dated('boot', one, other),
    ...dated('reading', one, other),
    ...earliest([one, other]),
  };
}

/** Firmware and Talos may get different addresses, and another host may use the same MAC address. */
const maxAddresses = 4;

export function mergeAddresses(some: Board['addresses'], more: Board['addresses']): Board['addresses'] {
  if (more.size === 0) return some;
  const joined = new Map(some);
  for (const [address, at] of more) joined.set(address, Math.max(joined.get(address) ?? 0, at));
  return new Map([...joined].sort(([, one], [, other]) => other - one).slice(0, maxAddresses));
}

export const mergeSightings = (before: MacSighting | undefined, claim: MacSighting): MacSighting =>
  before === undefined
    ? claim
    : { first: Math.min(before.first, claim.first), last: Math.max(before.last, claim.last) };

/** The earliest `readSince` of several boards. */
export function earliest(boards: readonly Board[]): Pick<Board, 'readSince'> {
  const times = boards.flatMap(({ readSince }) => readSince ?? []);
  return times.length === 0 ? {} : { readSince: Math.min(...times) };
}

export type DatedPart = 'uuid' | 'boot' | 'reading';

function dated(part: DatedPart, one: Board, other: Board): Partial<Board> {
  const latest = later<unknown>(one[part], other[part]);
  return latest === undefined ? {} : { [part]: latest };
}
