import { rm } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { connectKube } from '../../../cluster/index.ts';
import { type RackSize, resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { connectTalos } from '../../../talos/index.ts';
import { parseTalosconfig } from '../../../talos/keys/client-files/parse-talosconfig.ts';
import { expectExit } from '../harness/expect-exit.ts';
import type { TestRack } from '../harness/start-test-rack.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const at = (number: number, size: RackSize, visit: (testRack: TestRack) => Promise<void>) =>
  withTestRack(
    number,
    {
      speed: 40,
      isInstalled: true,
      change: (scenario) => resizeScenario(scenario, size),
      changeFile: (text) => resizeRackFile(text, size),
    },
    async (testRack) => {
      await visit(testRack);
      // The machines run the config that the rack file and the new secrets produce.
      expectExit(await testRack.run(['diff', 'rack.yaml'], { isPlain: true }), 0);
      expectExit(await testRack.up(), 0);
      expect(JSON.stringify(await testRack.journal())).not.toMatch(/PRIVATE KEY|LS0tLS1CRUdJTi/);
    },
  );

describe('rackwright secrets rotate', () => {
  it.concurrent('talos: the talosconfig works on all machines after a kill at any record, and the old one on none at the end', () =>
    at(246, { controlPlanes: 1, workers: 1 }, async (testRack) => {
      const contexts = async () => parseTalosconfig((await testRack.file('demo.talosconfig')).text).contexts;
      const keysNow = async () => (await contexts())[0]!.keys!;
      const old = await keysNow();
      const opens = (keys: typeof old) =>
        Promise.all(
          ['127.246.0.11', '127.246.0.21'].map((address) => {
            const client = connectTalos({ address, keys });
            return client
              .version()
              .then(Boolean, () => false)
              .finally(() => client.close());
          }),
        );
      const command = ['secrets', 'rotate', 'talos', 'rack.yaml'];
      expectExit(await testRack.run([...command, '--dry-run']), 2);
      const confirmed = async () =>
        (await testRack.journal()).flatMap(({ record }) => (record.type === 'step.confirmed' ? [record.step] : []));
      while (!(await confirmed()).includes('forget-ca')) {
        expectExit(await testRack.run([...command, '--yes'], { killAfter: 1, countsOnlyNewRecords: true }), 'SIGKILL');
        expect(await opens(await keysNow())).toEqual([true, true]);
      }
      const { ca } = await keysNow();
      expect(await opens({ ...old, ca })).toEqual([false, false]);
      expect([ca.includes(old.ca.trim()), (await contexts()).length]).toEqual([false, 1]);
    }));

  it.concurrent('kubernetes: stops for pods that trust only the old CA, blocks full config applies meanwhile, and resumes', () =>
    at(247, { controlPlanes: 3, workers: 1, talosVersion: 'v1.14.8' }, async (testRack) => {
      const old = (await testRack.file('demo.kubeconfig')).text;
      const before = connectKube(old);
      const metadata = { name: 'operator', namespace: 'default' };
      await before.apply({ apiVersion: 'v1', kind: 'Pod', metadata, spec: { nodeName: 'node-1' } });
      await before.close();
      const command = ['secrets', 'rotate', 'kubernetes', 'rack.yaml', '--yes'];
      expectExit(await testRack.run(command), 3, 'agent/pods-know-old-ca');
      for (const other of ['up', 'node add', 'upgrade', 'secrets rotate talos'])
        expectExit(await testRack.run([...other.split(' '), 'rack.yaml', '--yes']), 3, 'rack/rotation-unfinished');
      expect((await testRack.run(['status', 'rack.yaml'], { isPlain: true })).out).toContain(
        'secrets rotate kubernetes',
      );
      // Replaces one that trusts the old CA, one that trusts both, and one that was lost.
      for (const isLost of [false, false, true]) {
        if (isLost) await rm(`${testRack.folder}/demo.kubeconfig`);
        expectExit(await testRack.run(['kubeconfig', 'rack.yaml'], { isPlain: true }), 0);
      }

      expectExit(await testRack.run([...command, '--override', 'old-pods=it does not speak to Kubernetes']), 0);
      const nodes = (kubeconfig: string) => {
        const client = connectKube(kubeconfig);
        return client.list('v1', 'Node').finally(() => void client.close());
      };
      const now = (await testRack.file('demo.kubeconfig')).text;
      expect(await nodes(now)).toHaveLength(4);
      const authority = /certificate-authority-data: .*/;
      await expect(nodes(old.replace(authority, authority.exec(now)![0]))).rejects.toMatchObject({
        code: 'kube/forbidden',
      });
    }));
});
