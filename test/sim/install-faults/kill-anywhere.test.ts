import { describe, expect, it } from 'vitest';
import { mentioning } from '../../fakes/mentions.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { killPoints } from '../harness/sampling.ts';
import { startTestRack, type TestRack } from '../harness/start-test-rack.ts';

/** The end state, which must not depend on how often the installer was killed. */
async function endState(testRack: TestRack) {
  const { machines, bootstraps, etcdMembers } = testRack.rack.statistics();
  const kubeconfig = await testRack.file('demo.kubeconfig');
  const talosconfig = await testRack.file('demo.talosconfig');
  return {
    wipes: Object.fromEntries([...machines].map(([name, { wipes }]) => [name, Object.fromEntries(wipes)])),
    appliedConfigs: Object.fromEntries([...machines].map(([name, { appliedConfigs }]) => [name, appliedConfigs])),
    bootstraps,
    etcdMembers: etcdMembers
      .map(({ hostname, isLearner }) => ({ hostname, isLearner }))
      .toSorted((a, b) => a.hostname.localeCompare(b.hostname)),
    modes: [kubeconfig.mode, talosconfig.mode],
  };
}

const speed = 20;
/** The number of records that an uninterrupted demo install writes. The first test fails if it changes. */
const recordsOfARun = 53;

/**
 * Each kill point gets its own rack and two runs. RACKWRIGHT_EVERY_RECORD=1 tests all of them; otherwise every tenth is
 * tested.
 */
const { first: offset, every: step } = killPoints('kill-anywhere', 10);
const killed = Array.from({ length: recordsOfARun }, (_, index) => index + 1).filter(
  (record) => record % step === offset % step,
);

const uninterrupted = (async () => {
  const testRack = await startTestRack({ number: 200, speed });
  try {
    const run = await testRack.up();
    return {
      run,
      state: await endState(testRack),
      records: (await testRack.journal()).length,
    };
  } finally {
    await testRack.close();
  }
})();

describe('rackwright up, killed after any journal record', () => {
  it('finishes in one run if it is not killed', async () => {
    const { run, state, records } = await uninterrupted;
    expectExit(run, 0);
    expect(run.events.at(-1)).toMatchObject({ type: 'run.finished', outcome: mentioning('Flux') });
    expect(records).toBe(recordsOfARun);
    expect(state).toMatchObject({ bootstraps: 1, modes: [0o600, 0o600] });
    expect(state.wipes).toMatchObject({
      'node-3': { '/dev/sda': 1, S64GNE0T700231: 0 },
      stranger: { PHLJ915002RK1P0FGN: 0 },
    });
    const counts = Object.values(state.wipes).flatMap((disks) => Object.values(disks));
    expect(counts.filter((count) => count > 0)).toEqual(Array(6).fill(1));
  });

  it.concurrent.each(killed)('reaches the same state after a SIGKILL at record %i', async (record) => {
    const testRack = await startTestRack({ number: Math.ceil(record / step), speed });
    try {
      const first = await testRack.up(undefined, { killAfter: record });
      expectExit(first, 'SIGKILL');
      expect(await testRack.journal()).toHaveLength(record);
      const second = await testRack.up();
      expectExit(second, 0);
      expect(await endState(testRack)).toEqual((await uninterrupted).state);
    } finally {
      await testRack.close();
    }
  });
});
