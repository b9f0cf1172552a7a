import { describe, expect, it } from 'vitest';
import { connectKube, isCordoned } from '../../../cluster/index.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { isExhaustive, killPoints, sampleOne } from '../harness/sampling.ts';
import type { CommandRun, TestRack } from '../harness/start-test-rack.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

/**
 * Upgrades three control planes and three workers from each supported Talos version to the next. With
 * RACKWRIGHT_EVERY_RECORD=1, a SIGKILL follows every journal record. Otherwise it follows every seventh, for one
 * version pair and with one worker.
 */
const { first, every } = killPoints('kill-upgrade', 7);
const upgradePath = sampleOne('upgrade-paths', [
  { from: 'v1.11.6', to: 'v1.12.11', number: 238 },
  { from: 'v1.12.11', to: 'v1.13.9', number: 239 },
  { from: 'v1.13.9', to: 'v1.14.5', number: 240 },
  { from: 'v1.14.5', to: 'v1.15.0', number: 241 },
]);

const names = ['cp-1', 'cp-2', 'cp-3', 'node-1', ...(isExhaustive ? ['node-2', 'node-3'] : [])];
/** An operator has cordoned this node for an unrelated reason. */
const theirs = 'node-1';

async function withKube<T>(testRack: TestRack, use: (kube: ReturnType<typeof connectKube>) => Promise<T>): Promise<T> {
  const kube = connectKube((await testRack.file('demo.kubeconfig')).text);
  try {
    return await use(kube);
  } finally {
    await kube.close();
  }
}

async function endState(testRack: TestRack) {
  const { machines, etcdMembers } = testRack.rack.statistics();
  const nodes = await withKube(testRack, (kube) => kube.list('v1', 'Node'));
  return {
    upgrades: Object.fromEntries(names.map((name) => [name, machines.get(name)?.upgrades])),
    members: etcdMembers.map(({ hostname, isLearner }) => `${hostname}${isLearner ? '?' : ''}`).toSorted(),
    marked: nodes.filter(({ metadata }) => JSON.stringify(metadata.annotations ?? {}).includes('rackwright.dev/'))
      .length,
    settled: (await testRack.journal())
      .flatMap(({ record: { type, step = '' } }) =>
        type === 'step.confirmed' && step.startsWith('settle/') ? [step] : [],
      )
      .toSorted(),
    cordoned: nodes.filter(isCordoned).map(({ metadata }) => metadata.name),
  };
}

/**
 * The journal has no record between the install of the new version and the reboot, which is where a second install
 * would do the most harm.
 */
function whenWritten(testRack: TestRack, notify: () => void): void {
  for (const name of names)
    for (const { install } of testRack.rack.machine(name).disks)
      if (install !== undefined) install.boot.onWritten = notify;
}

/** One upgrade takes dozens of runs of the command, or more than a hundred with a kill after every record. */
const timeout = isExhaustive ? 5_400_000 : 1_800_000;

describe('rackwright upgrade, killed after journal records and after each install', () => {
  it.concurrent.each(upgradePath)(
    'upgrades Talos $from to $to with one install per machine, and keeps existing cordons',
    async ({ from, to, number }) => {
      const size = {
        ...{ controlPlanes: 3, workers: names.length - 3 },
        ...{ talosVersion: from, kubernetesVersion: 'v1.34.1' },
      };
      const options = {
        change: (scenario: Parameters<typeof resizeScenario>[0]) => resizeScenario(scenario, size),
        changeFile: (text: string) => resizeRackFile(text, size),
      };
      await withTestRack(number, { ...options, isInstalled: true }, async (testRack) => {
        await withKube(testRack, (kube) =>
          kube.change({ apiVersion: 'v1', kind: 'Node', metadata: { name: theirs }, spec: { unschedulable: true } }),
        );
        await testRack.changeFile((text) => text.replace(from, to));
        let killNow = () => undefined as unknown;
        whenWritten(testRack, () => killNow());
        let kills = 0;
        let last: CommandRun;
        do {
          last = await testRack.run(['upgrade', 'rack.yaml', '--yes'], {
            killAfter: kills === 0 ? first : every,
            countsOnlyNewRecords: true,
            onEvent: (_event, _interrupt, kill) => {
              killNow = kill;
            },
          });
        } while (last.signal === 'SIGKILL' && ++kills);
        expectExit(last, 0);
        // Each machine has a pre-pull, cordon, upgrade and uncordon step, with a record before and after each.
        expect(kills).toBeGreaterThan(names.length + (isExhaustive ? names.length * 8 : 3));
        expect(await endState(testRack)).toEqual({
          upgrades: Object.fromEntries(names.map((name) => [name, [to]])),
          members: ['cp-1', 'cp-2', 'cp-3'],
          marked: 0,
          settled: names.map((name) => `settle/${name}`),
          cordoned: [theirs],
        });
      });
    },
    timeout,
  );
});
