import { readFile } from 'node:fs/promises';
import { parse } from 'yaml';
import { Fault } from '../../core/fault.ts';
import { shapeOf } from './shape-of.ts';

/** A call of our client to a real Talos, and what came of it. */
export interface RecordedCall {
  readonly call: string;
  readonly with?: object;
  /** Whom it is about. */
  readonly of?: string;
  readonly answer?: unknown;
  /** Length of what was streamed. */
  readonly bytes?: number;
  /** Code of the fault, and what the machine said. */
  readonly fault?: string;
  readonly says?: string;
}

/** The calls of one file below `test/recorded/talos/calls`. Numbers that end in `n` are big integers. */
export async function recordedCalls(name: string): Promise<readonly RecordedCall[]> {
  const text = await readFile(new URL(`../../test/recorded/talos/calls/${name}.yaml`, import.meta.url), 'utf8');
  return parse(text, (_, value: unknown) =>
    typeof value === 'string' && /^\d+n$/.test(value) ? BigInt(value.slice(0, -1)) : value,
  ) as readonly RecordedCall[];
}

/** What is compared: the form of an answer; of a fault its code and its words, in which long numbers are somebody's ID. */
export const outcomeOf = ({ answer, bytes, fault, says = '' }: RecordedCall): object =>
  fault === undefined
    ? { answer: bytes === undefined ? shapeOf(answer) : bytes }
    : { fault, says: says.replaceAll(/\d{6,}/g, 'ID') };

/** The same of a call that was made now. `says` is what of the fault's text has to be there. */
export async function outcomeNow(asked: Promise<unknown>, { says = '' }: RecordedCall): Promise<object> {
  try {
    return { answer: typeof (await asked) === 'number' ? await asked : shapeOf(await asked) };
  } catch (thrown) {
    if (!(thrown instanceof Fault)) throw thrown;
    const wanted = says.replaceAll(/\d{6,}/g, 'ID');
    const found = thrown.message.replaceAll(/\d{6,}/g, 'ID');
    return { fault: thrown.code, says: found.includes(wanted) ? wanted : found };
  }
}
