import fc from 'fast-check';
import { expect, it } from 'vitest';
import { faultFrom } from '../../../core/fault.ts';
import { minutes } from '../../../core/values/millis.ts';
import { faultsOf } from '../harness/expect-exit.ts';
import { isExhaustive } from '../harness/sampling.ts';
import { etcdMemberNames, withInstalledCluster } from '../harness/with-installed-cluster.ts';
import { wipesOf } from '../harness/with-test-rack.ts';

const spares = 2;

const turn = fc.record({
  what: fc.constantFrom('dies', 'dies', 'returns', 'remove', 'replace', 'replace'),
  name: fc.constantFrom('cp-1', 'cp-2', 'cp-3'),
  /** The number of journal records after which the command is killed. It is not run again. */
  killAfter: fc.option(fc.integer({ min: 2, max: 16 }), { nil: undefined, freq: 2 }),
});
type Turn = typeof turn extends fc.Arbitrary<infer One> ? One : never;

const hardest: Turn[] = (
  [
    ['replace', 'cp-2'],
    ['dies', 'cp-2'],
    ['remove', 'cp-1'],
    ['dies', 'cp-3'],
    ['replace', 'cp-2'],
    ['returns', 'cp-3'],
    ['replace', 'cp-2'],
    ['returns', 'cp-2'],
  ] as const
).map(([what, name]) => ({ what, name, killAfter: undefined }));

const live = (turns: readonly Turn[]) =>
  withInstalledCluster(94, { controlPlanes: 3, workers: 0, spares }, async (testRack, assignSpare) => {
    /** The spare that each rack file entry currently refers to. */
    const successors = new Map<string, string>();
    const wipes = (but: string | undefined) =>
      [...testRack.rack.statistics().machines.keys()]
        .filter((one) => one !== but)
        .map((one) => [one, wipesOf(testRack, one)]);
    const reported: string[] = [];
    for (const { what, name, killAfter } of turns) {
      if (what === 'replace' && !successors.has(name) && successors.size < spares)
        successors.set(name, await assignSpare(name));
      const meant = successors.get(name) ?? name;
      const named = what === 'remove' || what === 'replace' ? meant : undefined;
      const before = { wipes: wipes(named), members: etcdMemberNames(testRack).filter((one) => one !== name) };
      if (what === 'dies') for (const one of [name, meant]) await testRack.rack.machine(one).powerOff();
      // It returns with its old disk, even if it has been replaced.
      else if (what === 'returns') testRack.rack.machine(name).powerOn();
      else {
        if (what === 'replace' && meant !== name) testRack.rack.machine(meant).powerOn();
        const run = await testRack.run(
          ['node', what, name, '--yes', '--confirm', name, '--wait', '5'],
          killAfter === undefined ? {} : { killAfter },
        );
        expect(run.err).toBe('');
        reported.push(`${what} ${name}: ${faultsOf(run)[0]?.title ?? run.exitCode}`);
        expect(faultsOf(run).filter(({ code }) => code === faultFrom(new Error('a bug')).code)).toEqual([]);
      }
      await testRack.clock.sleep(minutes(what === 'returns' ? 4 : 1));
      const members = etcdMemberNames(testRack);
      const { bootstraps, unsafeRemovals, replacedMembers } = testRack.rack.statistics();
      expect({ bootstraps, unsafeRemovals, replacedMembers }).toEqual({
        bootstraps: 1,
        unsafeRemovals: 0,
        replacedMembers: 0,
      });
      expect(members).toEqual(expect.arrayContaining(before.members));
      expect(wipes(named)).toEqual(before.wipes);
    }
    if (turns === hardest)
      expect([etcdMemberNames(testRack), wipesOf(testRack, 'cp-4')], reported.join('\n')).toEqual([
        ['cp-1', 'cp-2', 'cp-3'],
        1,
      ]);
  });

it('no sequence of failures, returns, removals and replacements loses quorum, duplicates a member, or wipes a machine that was not named', () =>
  fc.assert(fc.asyncProperty(fc.array(turn, { minLength: 4, maxLength: 7 }), live), {
    examples: [[hardest]],
    numRuns: isExhaustive ? 25 : 1,
    seed: 15,
    endOnFailure: true,
  }));
