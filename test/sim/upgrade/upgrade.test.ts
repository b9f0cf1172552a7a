import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { connectKube } from '../../../cluster/index.ts';
import type { StampedEvent } from '../../../core/event.ts';
import { minutes } from '../../../core/values/millis.ts';
import { type RackSize, resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import type { RackScenario } from '../../../simulator/scenario.ts';
import { linstorAnswer } from '../../recorded/recorded-storage.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { secondComputerWithKeys } from '../harness/second-computer.ts';
import { startInstalledTestRack } from '../harness/start-installed-test-rack.ts';
import type { CommandRun, TestRack } from '../harness/start-test-rack.ts';
import { withFault } from '../harness/with-test-rack.ts';

let number = 45;

/** An installed rack whose rack file now specifies a newer Talos. */
async function at(
  size: RackSize,
  visit: (testRack: TestRack) => Promise<void>,
  more: (scenario: RackScenario) => RackScenario = (same) => same,
) {
  const testRack = await startInstalledTestRack({
    number: ++number,
    speed: 20,
    change: (scenario) => more(resizeScenario(scenario, size)),
    changeFile: (text) => resizeRackFile(text, size).replace('v1.13.9', 'v1.13.8'),
  });
  try {
    await testRack.changeFile((text) => text.replace('v1.13.8', 'v1.13.9'));
    await visit(testRack);
  } finally {
    await testRack.close();
  }
}

const upgraded = ({ events }: CommandRun) =>
  events.flatMap((event) =>
    event.type === 'step.done' && event.step.startsWith('upgrade/') && !event.alreadyDone ? [event.machine] : [],
  );
const isDown = ({ type, ...event }: StampedEvent) =>
  type === 'step.started' && 'step' in event && event.step.startsWith('upgrade/');

describe('rackwright upgrade', () => {
  it.concurrent('upgrades one machine at a time, and waits for each before starting the next', () =>
    at({ controlPlanes: 3, workers: 1 }, async (testRack) => {
      expectExit(await testRack.up(), 3, 'installer/settings-changed');
      const against = (gate: string) => ['upgrade', 'rack.yaml', '--dry-run', '--override', `${gate}=a node is scrap`];
      expectExit(await testRack.run(against('etcd-majority')), 4, 'core/gate-not-overridden');
      const shown = await testRack.run(against('neighbours'));
      expectExit(shown, 2);
      const plan = shown.events.find((event) => event.type === 'plan.proposed')?.plan;
      expect(plan?.machines[0]?.changes).toEqual([
        { document: 'system', path: 'Talos', before: 'v1.13.8', after: 'v1.13.9' },
      ]);

      const run = await testRack.run(['upgrade', 'rack.yaml', '--yes']);
      expectExit(run, 0);
      expect(upgraded(run).toSorted()).toEqual(['cp-1', 'cp-2', 'cp-3', 'node-1']);
      expect(upgraded(run).at(-1)).toBe('node-1');
      // Each machine is stable and uncordoned before the next one goes down.
      const steps = run.events.flatMap((event) => {
        if (isDown(event)) return ['down'];
        return event.type === 'step.done' && event.step.startsWith('uncordon/') ? ['back'] : [];
      });
      expect(steps).toEqual(['down', 'back', 'down', 'back', 'down', 'back', 'down', 'back']);

      const checked = await testRack.run(['check', 'upgrade', 'rack.yaml', '-o', 'json'], { isPlain: true });
      const { items } = JSON.parse(checked.out) as { items: { gate: string; status: string; machines: string[] }[] };
      expect([checked.exitCode, items.filter(({ status }) => status !== 'pass')]).toEqual([0, []]);
      expect(items.find(({ gate }) => gate === 'etcd-majority')?.machines).toEqual(['cp-1', 'cp-2', 'cp-3']);

      // Checks the live state rather than the journal.
      expectExit(await testRack.run(['upgrade', 'rack.yaml', '--dry-run']), 0);
      expectExit(await testRack.up(), 0);
    }));

  it.concurrent('stops at a machine that comes back with the old version, and does not retry it automatically', () =>
    at(
      { controlPlanes: 3, workers: 0 },
      async (testRack) => {
        const run = await testRack.run(['upgrade', 'rack.yaml', '--yes']);
        expectExit(run, 7, 'agent/fell-back');
        const boots = () => [...testRack.rack.statistics().machines.values()].map(({ talosBoots }) => talosBoots);
        const before = boots();
        expectExit(await testRack.run(['upgrade', 'rack.yaml', '--yes']), 7, 'agent/fell-back');
        expect(boots()).toEqual(before);
      },
      (scenario) =>
        ['cp-1', 'cp-2', 'cp-3'].reduce(
          (one, name) => withFault(name, { kind: 'upgrade-panics', times: 1 })(one),
          scenario,
        ),
    ));

  it.concurrent('does not retry it from another computer either, even if the first run was killed before the rollback', () =>
    at(
      { controlPlanes: 1, workers: 1 },
      async (testRack) => {
        const second = await secondComputerWithKeys(testRack);
        const upgrades = () => testRack.rack.statistics().machines.get('node-1')?.upgrades.length;
        const args = ['--machine', 'node-1', '--yes'];
        const first = await testRack.run(['upgrade', 'rack.yaml', ...args], {
          onEvent: ({ type }, _interrupt, kill) => (type === 'step.waiting' && upgrades() === 1 ? kill() : undefined),
        });
        expectExit(first, 'SIGKILL');
        await testRack.clock.sleep(minutes(2));
        expectExit(await testRack.run(['upgrade', ...second, ...args]), 7, 'agent/fell-back');
        expect(upgrades()).toBe(1);
      },
      withFault('node-1', { kind: 'upgrade-panics', times: 1 }),
    ));

  it.concurrent('resumes after a SIGKILL at any point: each machine boots the new version once, and no node stays cordoned', () =>
    at({ controlPlanes: 3, workers: 1 }, async (testRack) => {
      const boots = () =>
        [...testRack.rack.statistics().machines.values()].reduce((sum, one) => sum + one.talosBoots, 0);
      const before = boots();
      for (const killAfter of [3, 5, 4, 7, 6, 9]) {
        const run = await testRack.run(['upgrade', 'rack.yaml', '--yes'], { killAfter });
        if (run.signal !== 'SIGKILL') expectExit(run, 0);
      }
      expectExit(await testRack.run(['upgrade', 'rack.yaml', '--yes']), 0);
      expect(boots() - before).toBe(4);
      const kube = connectKube((await testRack.file('demo.kubeconfig')).text);
      const nodes = await kube.list('v1', 'Node');
      await kube.close();
      expect(
        nodes.map(({ spec }) => (spec as { unschedulable?: boolean } | undefined)?.unschedulable ?? false),
      ).toEqual(nodes.map(() => false));
    }));

  it.concurrent('waits for a PodDisruptionBudget, and uncordons the node when interrupted', () =>
    at({ controlPlanes: 1, workers: 1 }, async (testRack) => {
      const kube = connectKube((await testRack.file('demo.kubeconfig')).text);
      const [name, namespace] = ['orders', 'default'];
      const labels = { app: name };
      await kube.apply({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name, namespace, labels },
        spec: { nodeName: 'node-1' },
      });
      await kube.apply({
        ...{ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name, namespace } },
        spec: { minAvailable: 1, selector: { matchLabels: labels } },
      });
      const run = await testRack.run(['upgrade', 'rack.yaml', '--yes', '--machine', 'node-1'], {
        onEvent: (event, interrupt) => {
          if (event.type === 'step.waiting' && /PodDisruptionBudget/.test(event.reason)) interrupt();
        },
      });
      expectExit(run, 130);
      const node = await kube.get('v1', 'Node', 'node-1');
      await kube.close();
      expect((node?.['spec'] as { unschedulable?: boolean } | undefined)?.unschedulable).toBeUndefined();
      expect(upgraded(run)).toEqual([]);
    }));

  it.concurrent('keeps a machine up while the replicas of its volume are disconnected, and finishes only when all volumes are healthy', () =>
    at({ controlPlanes: 1, workers: 1 }, async (testRack) => {
      const kube = connectKube((await testRack.file('demo.kubeconfig')).text);
      const metadata = { name: 'linstor-controller', namespace: 'default' };
      const answerOf = (path: string) => JSON.stringify(linstorAnswer(path)).replaceAll('"n1"', '"node-1"');
      await testRack.changeFile((text) => {
        const file = parse(text) as { machines: object[] };
        return stringify({
          ...file,
          machines: file.machines.map((one) => ({ ...one, storage: [{ serial: 'DATA' }] })),
        });
      });
      const elsewhere = { name: 'vol2', node_name: 'n2', layer_object: { type: 'DRBD' } };
      const linstorShows = (resources: string, ...more: object[]) =>
        kube.apply({
          ...{ apiVersion: 'v1', kind: 'ConfigMap', metadata },
          data: {
            'v1.nodes': answerOf('nodes-online'),
            'v1.view.storage-pools': answerOf('view-storage-pools'),
            'v1.view.resources': JSON.stringify([...(JSON.parse(answerOf(resources)) as object[]), ...more]),
          },
        });
      await kube.apply({ apiVersion: 'v1', kind: 'Service', metadata, spec: { ports: [{ port: 3370 }] } });
      await linstorShows('view-resources-disconnected');
      let wasHeld = false;
      const upgrade = () =>
        testRack.run(['upgrade', 'rack.yaml', '--yes', '--machine', 'node-1'], {
          onEvent: (event, interrupt) => {
            if (event.type !== 'step.waiting') return;
            if (event.reason.startsWith('vol2')) interrupt();
            if (!event.reason.includes('vol1')) return;
            wasHeld = true;
            void linstorShows('view-resources-2-plus-tiebreaker', elsewhere);
          },
        });
      const run = await upgrade();
      expectExit(run, 130);
      expect([wasHeld, upgraded(run)]).toEqual([true, ['node-1']]);
      expectExit(await upgrade(), 130);
      await linstorShows('view-resources-2-plus-tiebreaker');
      await kube.close();
      expectExit(await upgrade(), 0);
      const back = await testRack.run(['rollback', 'node-1', 'rack.yaml', '--yes']);
      expectExit(back, 0);
      expect(back.events).toContainEqual(expect.objectContaining({ type: 'step.done', step: 'volumes-whole/node-1' }));
    }));
});
