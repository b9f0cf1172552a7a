import type { Dated } from '../values/dated.ts';
import { type Millis, minutes } from '../values/millis.ts';
import type { Rival, TalosObservation } from './machine.ts';

/**
 * The response of a host that claims to be this machine, at one address with one certificate. Times are in epoch
 * milliseconds.
 */
export interface Responder {
  /** The latest read; `at` is when it ended. */
  readonly reading: Dated<TalosObservation>;
  /** When the latest read started. The certificate was presented after this time. */
  readonly since: number;
  /** When the first read ended. The certificate was presented before this time. */
  readonly first: number;
  /** When the address was last unreachable. */
  readonly silent?: number;
}

/** Keyed by address and certificate. */
export type Responders = ReadonlyMap<string, Responder>;

/** An impostor can produce any number of distinct responses, so only the most recent are retained. */
const maxResponders = 8;
/** A responder that lags this far behind the latest one is considered gone. Polling a large rack takes 20 s. */
const goneAfter: Millis = minutes(2);

/**
 * A configured machine is authenticated by the cluster PKI, so it is keyed by boot and may change certificates freely.
 */
const keyOf = ({ address, mode, fingerprint = '', bootMark }: TalosObservation): string =>
  `${address} ${mode === 'configured' ? `boot ${bootMark}` : fingerprint}`;

export const respondersOf = (observation: TalosObservation, since: number, at: number): Responders =>
  new Map([[keyOf(observation), { reading: { at, value: observation }, since, first: at }]]);

export function mergeResponders(some: Responders, more: Responders): Responders {
  if (some.size === 0) return more;
  const joined = new Map(some);
  for (const [key, one] of more) {
    const other = joined.get(key);
    joined.set(key, other === undefined ? one : mergeResponder(other, one));
  }
  if (joined.size <= maxResponders) return joined;
  return new Map([...joined].sort(([, one], [, other]) => other.reading.at - one.reading.at).slice(0, maxResponders));
}

function mergeResponder(one: Responder, other: Responder): Responder {
  const { reading, since } = other.reading.at >= one.reading.at ? other : one;
  const silent = Math.max(one.silent ?? 0, other.silent ?? 0);
  return { reading, since, first: Math.min(one.first, other.first), ...(silent === 0 ? {} : { silent }) };
}

/** Marks an address as unreachable. */
export const markUnreachable = (answers: Responders, address: string, at: number): Responders =>
  new Map([...answers].map(([key, one]) => [key, addressOf(one) === address ? { ...one, silent: at } : one]));

/**
 * Returns the current responders, most recent first.
 * A machine gets a new certificate on each boot, on an address change, when its clock is set and twice a day, and never
 * presents the old one again (Talos, MaintenanceServiceCertificates). A response is therefore superseded by the next
 * one at its address, unless it reappears later, which takes a second machine. A responder authenticated by the cluster
 * PKI excludes all others.
 */
export function liveResponders(answers: Responders): readonly Responder[] {
  const all = [...answers.values()].sort((one, other) => other.reading.at - one.reading.at);
  const [last] = all;
  const live = all.filter((answer) => {
    const { reading, since, silent = 0 } = answer;
    if (last === undefined || silent >= reading.at || last.reading.at - reading.at > goneAfter) return false;
    const isReplacedBy = (next: Responder) =>
      next !== answer && addressOf(next) === addressOf(answer) && next.first >= since;
    return answer === last || !all.some(isReplacedBy);
  });
  const proven = live.filter(({ reading }) => reading.value.mode === 'configured');
  return proven.length > 0 ? proven : live;
}

/** Returns the responders, sorted by address, if they present more than one certificate; otherwise none. */
export function rivalsIn(live: readonly Responder[]): readonly Rival[] {
  const rivals = live.flatMap(
    ({
      reading: {
        value: { address, fingerprint },
      },
    }) => (fingerprint === undefined ? [] : [{ address, fingerprint }]),
  );
  const isOne = new Set(rivals.map(({ fingerprint }) => fingerprint)).size < 2;
  return isOne ? [] : rivals.toSorted((one, other) => (textOf(one) < textOf(other) ? -1 : 1));
}

const textOf = ({ address, fingerprint }: Rival) => `${address} ${fingerprint}`;
const addressOf = ({ reading }: Responder): string => reading.value.address;
