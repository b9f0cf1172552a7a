import { describe, expect, it } from 'vitest';
import { type RackSize, resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { isExhaustive, killPoints } from '../harness/sampling.ts';
import { type CommandRun, startTestRack, type TestRack } from '../harness/start-test-rack.ts';

/**
 * Installs the same rack with each supported Talos version and with one, three and five control planes, from blank
 * disks to the hand-off, with a SIGKILL after every sixth journal record. kill-anywhere.test.ts tests each kill point
 * in isolation instead. With RACKWRIGHT_EVERY_RECORD=1, every version runs at every size and is killed after every
 * record; otherwise one size is tested.
 */
const { first, every } = killPoints('kill-matrix', 6);
const versions = [
  { talosVersion: 'v1.11.6', kubernetesVersion: 'v1.34.1' },
  { talosVersion: 'v1.12.11', kubernetesVersion: 'v1.34.1' },
  { talosVersion: 'v1.13.9', kubernetesVersion: 'v1.34.1' },
  { talosVersion: 'v1.14.5', kubernetesVersion: 'v1.34.1' },
];
const sizes = versions.flatMap((version, row) =>
  [1, 3, 5].map((controlPlanes, column) => ({
    ...version,
    ...{ controlPlanes, number: 174 + row * 3 + column },
    // One of them is the full demo rack.
    workers: row === 2 && controlPlanes === 3 ? 3 : 1,
  })),
);
const usualSizes = [1, 3, 3, 5];
const lives = isExhaustive
  ? sizes
  : sizes.filter(({ talosVersion, controlPlanes }) =>
      versions.some((version, row) => version.talosVersion === talosVersion && usualSizes[row] === controlPlanes),
    );
const speed = 20;

async function endState(testRack: TestRack) {
  const { machines, bootstraps, etcdMembers } = testRack.rack.statistics();
  const modes = await Promise.all(['demo.kubeconfig', 'demo.talosconfig'].map((name) => testRack.file(name)));
  return {
    wipes: Object.fromEntries(
      [...machines].map(([name, one]) => [name, [...one.wipes.values()].reduce((sum, count) => sum + count, 0)]),
    ),
    configs: Object.fromEntries([...machines].map(([name, { appliedConfigs }]) => [name, appliedConfigs])),
    bootstraps,
    members: etcdMembers.map(({ hostname, isLearner }) => `${hostname}${isLearner ? '?' : ''}`).toSorted(),
    modes: modes.map(({ mode }) => mode),
  };
}

const expectedState = ({ controlPlanes, workers }: RackSize) => {
  const cps = Array.from({ length: controlPlanes }, (_, index) => `cp-${index + 1}`);
  const nodes = Array.from({ length: workers }, (_, index) => `node-${index + 1}`);
  const once = { ...Object.fromEntries([...cps, ...nodes].map((name) => [name, 1])), stranger: 0 };
  return { wipes: once, configs: once, bootstraps: 1, members: cps, modes: [0o600, 0o600] };
};

describe('rackwright up, killed repeatedly', () => {
  it.concurrent.each(lives)(
    'reaches the same state with $controlPlanes control planes on Talos $talosVersion',
    async ({ number, ...size }) => {
      const testRack = await startTestRack({
        number,
        speed,
        change: (scenario) => resizeScenario(scenario, size),
        changeFile: (text) => resizeRackFile(text, size),
      });
      try {
        let kills = 0;
        let last: CommandRun;
        do {
          last = await testRack.up(undefined, { killAfter: kills === 0 ? first : every, countsOnlyNewRecords: true });
        } while (last.signal === 'SIGKILL' && ++kills);
        expectExit(last, 0);
        // So every record, or every third, was the last one of a killed run.
        const records = (await testRack.journal()).map(({ record: { type, step = '' } }) => `${type} ${step}`);
        expect(kills).toBe(1 + Math.floor((new Set(records).size - first) / every));
        expect(await endState(testRack)).toEqual(expectedState(size));
      } finally {
        await testRack.close();
      }
    },
  );
});
