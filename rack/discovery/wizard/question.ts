import { isHostOf, parseIpv4, parseIpv4Subnet } from '../../../core/values/ipv4.ts';

/** A wizard prompt for one value of a new rack. */
export interface Question {
  /** The key that the answer is saved under. */
  readonly id: string;
  /** Help text, one string per line. */
  readonly explains: readonly string[];
  readonly label: string;
  /** The default answer; absent if there is no safe default. */
  readonly proposed?: string | undefined;
  /** Returns why an answer is invalid, or `undefined` if it is valid. */
  readonly refuses: (answer: string) => string | undefined;
}

/** A generator that yields questions, receives their answers and returns the result. */
export type Wizard<Result> = Generator<Question, Result, string>;

/** Splits a list answer; `none` is the empty list. */
export const parseListAnswer = (answer: string): readonly string[] =>
  answer === 'none' ? [] : answer.split(/[\s,]+/).filter((word) => word !== '');

/** Why an address cannot be assigned. `taken` maps addresses to their owners. */
export function addressProblem(
  address: string,
  subnet: string,
  taken: ReadonlyMap<string, string>,
): string | undefined {
  const [range, value] = [parseIpv4Subnet(subnet), parseIpv4(address)];
  if (range === undefined || value === undefined || !isHostOf(range, value))
    return `${address} is not a host address in ${subnet}.`;
  const owner = taken.get(address);
  return owner === undefined ? undefined : `${address} is already used by ${owner}.`;
}
