import { expect, it } from 'vitest';
import { connectKube, type KubeClient } from '../../../cluster/index.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../harness/expect-exit.ts';
import type { TestRack } from '../harness/start-test-rack.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 3, workers: 1 };
const upgrade = ['upgrade', 'rack.yaml', '--only', 'kubernetes', '--yes'];

/** The start and end events of the steps that changed a Kubernetes component on a machine, in order. */
const changes = async (testRack: TestRack) =>
  (await testRack.journal()).flatMap(({ record: { type, step = '' } }) =>
    /^step\.(started|confirmed)$/.test(type) && /^kube.*\//.test(step) ? [step] : [],
  );

/** The versions that the API server, each node and each pod report. */
async function releases(kube: KubeClient): Promise<readonly string[]> {
  const objects = [await kube.list('v1', 'Node'), await kube.list('v1', 'Pod', 'kube-system')];
  const found = JSON.stringify(objects).matchAll(/v1\.3[45]\.\d/g);
  return [...new Set([await kube.version(), ...Array.from(found, ([release]) => release)])];
}

it('upgrades Kubernetes to the next minor one component and one machine at a time, even if the command is killed', () =>
  withTestRack(
    89,
    {
      speed: 60,
      isInstalled: true,
      change: (rack) => resizeScenario(rack, size),
      changeFile: (text) => resizeRackFile(text, size),
    },
    async (testRack) => {
      const kube = connectKube((await testRack.file('demo.kubeconfig')).text);
      const dns = {
        ...{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'coredns', namespace: 'kube-system' } },
        spec: { replicas: 2, template: { spec: { containers: [{ name: 'coredns', image: 'coredns:old' }] } } },
      };
      await kube.applyFor('talos', dns, {});
      await testRack.changeFile((text) => text.replace('v1.34.1', 'v1.35.0'));

      // It was about to apply the new image to the second machine.
      expect((await testRack.run(upgrade, { killAfter: 24 })).signal).toBe('SIGKILL');
      expect((await testRack.journal()).at(-1)?.record.type).toBe('config.sent');
      expectExit(await testRack.run(upgrade), 0);
      const steps = await changes(testRack);
      const controlPlanes = [...new Set(steps.map((step) => step.split('/')[1]!))].slice(0, 3);
      expect(controlPlanes.toSorted()).toEqual(['cp-1', 'cp-2', 'cp-3']);
      const each = (part: string, machines = controlPlanes) =>
        machines.flatMap((name) => [`${part}/${name}`, `${part}/${name}`]);
      expect(steps).toEqual([
        ...each('kube-apiserver').toSpliced(2, 0, `kube-apiserver/${controlPlanes[1]}`),
        ...each('kube-controller-manager'),
        ...each('kube-scheduler'),
        ...each('kubelet', ['node-1', ...controlPlanes]),
      ]);

      expect(await releases(kube)).toEqual(['v1.35.0']);
      const live = await kube.get('apps/v1', 'Deployment', 'coredns', 'kube-system');
      await kube.close();
      expect(JSON.stringify(live?.['spec'])).not.toContain('coredns:old');
      // Checks the live state rather than the journal, and that a later `up` recognizes it.
      expect((await testRack.run(['diff', 'rack.yaml'], { isPlain: true })).exitCode).toBe(0);
      expectExit(await testRack.up(['--dry-run']), 0);
    },
  ));
