import { type Dated, later } from '../values/dated.ts';
import type { MacAddress } from '../values/mac-address.ts';
import { canonicalUuid, isTellingUuid } from '../values/smbios-uuid.ts';
import { type Answers, joinAnswers } from './answer.ts';
import type { BootSighting, TalosObservation } from './machine.ts';

/** When a MAC address was first and last seen on a board. */
export interface Claim {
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
  readonly claims: ReadonlyMap<MacAddress, Claim>;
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
  readonly answers: Answers;
}

export const boardKeyOf = (uuid: string | undefined): string =>
  uuid !== undefined && isTellingUuid(uuid) ? canonicalUuid(uuid) : '';

/** Merges two boards that turn out to be the same. */
export function joinBoards(one: Board, other: Board): Board {
  const claims = new Map(one.claims);
  for (const [mac, claim] of other.claims) claims.set(mac, joinClaims(claims.get(mac), claim));
  return {
    slot: Math.min(one.slot, other.slot),
    key: one.key,
    claims,
    ...dated('uuid', one, other),
    addresses: joinAddresses(one.addresses, other.addresses),
    answers: joinAnswers(one.answers, other.answers),
    ...dated('boot', one, other),
    ...dated('reading', one, other),
    ...earliest([one, other]),
  };
}

/** Firmware and Talos may get different addresses, and another host may use the same MAC address. */
const mostAddresses = 4;

export function joinAddresses(some: Board['addresses'], more: Board['addresses']): Board['addresses'] {
  if (more.size === 0) return some;
  const joined = new Map(some);
  for (const [address, at] of more) joined.set(address, Math.max(joined.get(address) ?? 0, at));
  return new Map([...joined].sort(([, one], [, other]) => other - one).slice(0, mostAddresses));
}

export const joinClaims = (before: Claim | undefined, claim: Claim): Claim =>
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
