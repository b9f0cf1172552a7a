import { describe, expect, it } from 'vitest';
import { connectKube } from '../../../cluster/index.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { editConfig } from '../harness/edit-config.ts';
import { expectExit } from '../harness/expect-exit.ts';
import type { TestRack } from '../harness/start-test-rack.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

/** An installed rack with one control plane and this many workers. */
const at = (number: number, workers: number, visit: (testRack: TestRack) => Promise<void>) => {
  const size = { controlPlanes: 1, workers };
  return withTestRack(
    number,
    {
      isInstalled: true,
      change: (scenario) => resizeScenario(scenario, size),
      changeFile: (text) => resizeRackFile(text, size),
    },
    async (testRack) => {
      await visit(testRack);
    },
  );
};

const patches = (testRack: TestRack, layers: object) =>
  testRack.changeFile((text) => `${text.replace(/^patches: .*\n/m, '')}patches: ${JSON.stringify(layers)}\n`);
const upgrade = ['upgrade', 'rack.yaml', '--only', 'config'];
const diff = async (testRack: TestRack) => (await testRack.run(['diff', 'rack.yaml'], { isPlain: true })).exitCode;
const boots = (testRack: TestRack) =>
  Object.fromEntries([...testRack.rack.statistics().machines].map(([name, { talosBoots }]) => [name, talosBoots]));

const swappiness = { inline: { machine: { sysctls: { 'vm.swappiness': '1' } } } };
const environment = { inline: { machine: { env: { A: 'b' } } } };

describe('rackwright upgrade --only config', () => {
  it.concurrent('applies machine configs one machine at a time, and reboots only where required', () =>
    at(216, 2, async (testRack) => {
      const before = boots(testRack);
      await patches(testRack, { all: [swappiness], worker: [environment] });
      const shown = await testRack.run([...upgrade, '--dry-run']);
      expectExit(shown, 2);
      const plan = shown.events.find((event) => event.type === 'plan.proposed')?.plan;
      expect(plan?.machines.map(({ name }) => name)).toEqual(['node-1', 'cp-1', 'node-2']);

      expectExit(await testRack.run([...upgrade, '--yes']), 0);
      expect(boots(testRack)).toMatchObject({
        'cp-1': before['cp-1'],
        'node-1': before['node-1']! + 1,
        'node-2': before['node-2']! + 1,
      });
      expect(await diff(testRack)).toBe(0);
      // A later `up` recognizes the current state of the machines.
      expectExit(await testRack.up(), 0);
    }));

  it.concurrent('syncs changed and deleted bootstrap objects, and blocks Kubernetes on a removed flag', () =>
    at(223, 0, async (testRack) => {
      const kube = connectKube((await testRack.file('demo.kubeconfig')).text);
      const dns = async () => JSON.stringify(await kube.get('apps/v1', 'Deployment', 'coredns', 'kube-system'));
      const machine = { kubelet: { extraArgs: { 'pod-infra-container-image': 'pause' } } };
      await patches(testRack, { controlplane: [{ inline: { machine, cluster: { coreDNS: { image: 'dns:new' } } } }] });
      expectExit(await testRack.run([...upgrade, '--yes']), 0);
      expect([await dns(), await diff(testRack)]).toEqual([expect.stringContaining('dns:new'), 0]);

      await kube.delete('apps/v1', 'Deployment', 'coredns', 'kube-system');
      expect(await diff(testRack)).toBe(2);
      expectExit(await testRack.run([...upgrade, '--yes']), 0);
      expect(await dns()).toContain('dns:new');
      await kube.close();

      await testRack.changeFile((text) => text.replace('v1.34.1', 'v1.35.0'));
      const refused = await testRack.run(['upgrade', 'rack.yaml', '--only', 'kubernetes', '--yes']);
      expectExit(refused, 3, 'agent/removed-flags');
      expect(refused.events).not.toContainEqual(expect.objectContaining({ type: 'plan.approved' }));
    }));

  it.concurrent('loses no machine to a network change, and overwrites no manual edit', () =>
    at(217, 1, async (testRack) => {
      const cut = { apiVersion: 'v1alpha1', kind: 'LinkConfig', name: 'enp65s0f0', up: false };
      await patches(testRack, { worker: [{ inline: cut }] });
      const lost = await testRack.run([...upgrade, '--yes']);
      expectExit(lost, 3, 'agent/settings-reverted');
      const started = lost.events.flatMap((event) => (event.type === 'step.started' ? [event.step] : []));
      expect(started).toEqual(['claim-cluster', 'settings/node-1']);
      // The change was never confirmed, so the machine has reverted it.
      await patches(testRack, {});
      expect(await diff(testRack)).toBe(0);

      await editConfig(testRack, '127.217.0.21', (config) => config.replace('debug: false', 'debug: true'));
      expectExit(await testRack.run([...upgrade, '--yes']), 3, 'agent/settings-edited');
      expect(await diff(testRack)).toBe(2);
      expectExit(await testRack.run([...upgrade, '--yes', '--overwrite-edits', 'was for a test']), 0);
      expect(await diff(testRack)).toBe(0);
      expect(JSON.stringify(await testRack.journal())).toContain('"reason":"was for a test"');
    }));

  it.concurrent('reaches the same state after a SIGKILL at any point, and leaves no node cordoned', () =>
    at(218, 1, async (testRack) => {
      await patches(testRack, { all: [swappiness], worker: [environment] });
      for (const killAfter of [3, 5, 4, 6, 8]) {
        const run = await testRack.run([...upgrade, '--yes'], { killAfter });
        if (run.signal !== 'SIGKILL') expectExit(run, 0);
      }
      expectExit(await testRack.run([...upgrade, '--yes']), 0);
      expect(await diff(testRack)).toBe(0);
      const kube = connectKube((await testRack.file('demo.kubeconfig')).text);
      const nodes = await kube.list('v1', 'Node');
      await kube.close();
      expect(nodes.map(({ spec }) => (spec as { unschedulable?: boolean } | undefined)?.unschedulable)).not.toContain(
        true,
      );
    }));
});
