import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Replica, StorageReading } from '../../cluster/index.ts';
import { seconds } from '../../core/values/millis.ts';
import { DrbdReplicas } from '../../test/fakes/drbd-replicas.ts';
import { evaluateNodeDowntime, type StorageSample } from '../disruption/volumes/evaluate-node-downtime.ts';

/** The events between two samples, which are five seconds apart. */
const moment = fc.array(
  fc.record({
    kind: fc.constantFrom('cut', 'notice', 'notice', 'mend', 'write', 'write', 'catchUp', 'satellite'),
    from: fc.nat(2),
    to: fc.nat(1),
  }),
  { maxLength: 3 },
);
type Moment = typeof moment extends fc.Arbitrary<infer One> ? One : never;

/** How many samples LINSTOR lags behind each node: at most 20 s. */
const lags = fc.tuple(fc.nat(4), fc.nat(4), fc.nat(4));

/**
 * What LINSTOR reports at each sample, with the true replica state at that time. For an offline satellite it repeats
 * the last report.
 */
function* live(names: readonly string[], moments: readonly Moment[], behind: readonly number[]) {
  const copies = new DrbdReplicas(names);
  const replicasByNode = new Map<string, Replica[]>(names.map((name) => [name, [copies.replicaOn(name)]]));
  const offline = new Set<string>();
  const shown = (name: string, at: number) => replicasByNode.get(name)?.slice(-1 - (behind[at] ?? 0))[0] ?? [];
  for (const events of moments) {
    for (const { kind, from, to } of events) {
      const one = names[from % names.length] ?? '';
      const other = names.filter((name) => name !== one)[to % (names.length - 1)] ?? '';
      if (kind !== 'satellite') copies[kind](one, other);
      else if (!offline.delete(one)) offline.add(one);
    }
    for (const name of names) if (!offline.has(name)) replicasByNode.get(name)?.push(copies.replicaOn(name));
    const nodes = names.map((name) => ({ name, connection: offline.has(name) ? 'OFFLINE' : 'ONLINE', flags: [] }));
    yield { copies, reading: { pools: [], nodes, replicas: names.flatMap(shown) } satisfies StorageReading };
  }
}

it.each([[['n1', 'n2']], [['n1', 'n2', 'n3']]])(
  'never lets one of %j go down with data that only it had at gate start, under any disconnects, writes and stale reports',
  (names) => {
    const seen = { free: 0, endangered: 0 };
    const moments = fc.array(fc.oneof(fc.constant<Moment>([]), moment), { maxLength: 30, size: 'max' });
    const property = fc.property(moments, lags, (all, behind) => {
      const samples: (StorageSample & { readonly written: readonly number[] })[] = [];
      for (const { copies, reading } of live(names, all, behind)) {
        samples.push({ at: seconds(samples.length * 5), reading, written: [...copies.written] });
        for (const gone of names) {
          const isRetained = (write: number) => names.some((name) => name !== gone && copies.has(name, write));
          if (!copies.written.every(isRetained)) seen.endangered += 1;
          // The gate may start at any sample and runs until it has a verdict.
          const since = samples.findLastIndex(
            (_, at) => evaluateNodeDowntime(samples.slice(at), gone).kind !== 'poll-again',
          );
          if (since < 0 || evaluateNodeDowntime(samples.slice(since), gone).kind !== 'free') continue;
          seen.free += 1;
          if (!samples[since]?.written.every(isRetained)) return false;
        }
      }
      return true;
    });
    fc.assert(property, { numRuns: 1000, seed: 13 });
    expect(Math.min(seen.free, seen.endangered)).toBeGreaterThan(30);
  },
);
