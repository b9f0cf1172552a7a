import { createHash } from 'node:crypto';

/** `npm run test:kills` kills the command after every journal record and plays every fault schedule. Other runs sample. */
export const isExhaustive = process.env['RACKWRIGHT_EVERY_RECORD'] === '1';

/** Chooses the sample. CI passes the commit hash, and `npm test -- sim --seed HASH` repeats its choice. */
const seed = process.env['RACKWRIGHT_TEST_SEED'] ?? '';

/** A number from 0 to `count` - 1 that depends only on the seed and on `topic`. */
export const sampleIndex = (topic: string, count: number): number =>
  createHash('sha256').update(`${seed} ${topic}`).digest().readUInt32BE() % count;

/** All cases in an exhaustive run, and otherwise the one that the seed chooses. */
export function sampleOne<Case>(topic: string, cases: readonly Case[]): readonly Case[] {
  const chosen = sampleIndex(topic, cases.length);
  return cases.filter((_, index) => isExhaustive || index === chosen);
}

export interface KillPoints {
  /** The first run is killed after this many records, from 1 to `every`. */
  readonly first: number;
  /** Each later run is killed after this many records. */
  readonly every: number;
}

/** Every record in an exhaustive run, and otherwise every `stride`th from an offset that the seed chooses. */
export const killPoints = (topic: string, stride: number): KillPoints =>
  isExhaustive ? { first: 1, every: 1 } : { first: 1 + sampleIndex(topic, stride), every: stride };
