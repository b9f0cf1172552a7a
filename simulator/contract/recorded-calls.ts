import { readFile } from 'node:fs/promises';
import { parse } from 'yaml';
import { Fault } from '../../core/fault.ts';
import { shapeOf } from './shape-of.ts';

/** A recorded call of the Rackwright client to a real Talos node, with its result. */
export interface RecordedCall {
  readonly call: string;
  readonly with?: object;
  /** The member or node that the call refers to. */
  readonly of?: string;
  readonly answer?: unknown;
  /** Length of the streamed response. */
  readonly bytes?: number;
  /** The fault code; `says` is the node's error message. */
  readonly fault?: string;
  readonly says?: string;
  /** The node did not respond before the deadline, so there is no message. */
  readonly isTimeout?: true;
}

/** Loads one file from `test/recorded/talos/calls`. Numbers with an `n` suffix become bigints. */
export async function recordedCalls(name: string): Promise<readonly RecordedCall[]> {
  const text = await readFile(new URL(`../../test/recorded/talos/calls/${name}.yaml`, import.meta.url), 'utf8');
  return parse(text, (_, value: unknown) =>
    typeof value === 'string' && /^\d+n$/.test(value) ? BigInt(value.slice(0, -1)) : value,
  ) as readonly RecordedCall[];
}

/** The comparable part of a recorded call: the shape of its response, or its fault code and message with IDs masked. */
export const outcomeOf = ({ answer, bytes, fault, isTimeout, says = '' }: RecordedCall): object =>
  fault === undefined
    ? { answer: bytes === undefined ? shapeOf(answer) : bytes }
    : { fault, isTimeout, says: says.replaceAll(/\d{6,}/g, 'ID') };

/** The same for a live call. The fault message only has to contain the recorded `says`. */
export async function liveOutcome(pending: Promise<unknown>, { isTimeout, says = '' }: RecordedCall): Promise<object> {
  try {
    return { answer: typeof (await pending) === 'number' ? await pending : shapeOf(await pending) };
  } catch (thrown) {
    if (!(thrown instanceof Fault)) throw thrown;
    const wanted = says.replaceAll(/\d{6,}/g, 'ID');
    const found = thrown.message.replaceAll(/\d{6,}/g, 'ID');
    return {
      fault: thrown.code,
      isTimeout: isTimeout && thrown.isTimeout,
      says: found.includes(wanted) ? wanted : found,
    };
  }
}
