import { expect, it } from 'vitest';
import { mentions } from '../../fakes/mentions.ts';
import { expectExit, faultsOf } from '../harness/expect-exit.ts';
import { allWipes, withTestRack } from '../harness/with-test-rack.ts';

it('a full disk stops an install with a clear fault, and the same command resumes from the journal', () =>
  withTestRack(201, {}, async (testRack) => {
    const stopped = await testRack.up(undefined, { fullAfter: 20 });
    expectExit(stopped, 1, 'platform/file-failed');
    expect(faultsOf(stopped)[0]?.title).toMatch(mentions('journal.jsonl'));
    expect(await testRack.journal()).toHaveLength(20);

    expectExit(await testRack.up(), 0);
    expect(testRack.rack.statistics().bootstraps).toBe(1);
    expect(allWipes(testRack)).toBe(6);
  }));
