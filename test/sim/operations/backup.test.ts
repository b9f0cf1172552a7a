import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 3, workers: 0 };

it('takes an etcd backup from a healthy cluster, and from the last member without quorum', () =>
  withTestRack(
    172,
    {
      isInstalled: true,
      change: (scenario) => resizeScenario(scenario, size),
      changeFile: (text) => resizeRackFile(text, size),
    },
    async (testRack) => {
      const backUp = () => testRack.run(['backup', 'etcd', '--to', 'backups', '--keep', '1'], { isPlain: true });
      const healthy = await backUp();
      expect([healthy.exitCode, healthy.err]).toEqual([0, expect.stringMatching(/cp-1, cp-2, cp-3.* cp-\d\n$/)]);

      for (const name of ['cp-1', 'cp-3']) await testRack.rack.machine(name).powerOff();
      const alone = await backUp();
      expect([alone.exitCode, alone.err]).toEqual([0, expect.stringMatching(/cp-3.* cp-2.* etcd /)]);
      const files = await readdir(join(testRack.folder, 'backups'));
      expect(files.filter((name) => name !== 'demo-cluster-id')).toHaveLength(2);
      expect(await testRack.run(['backup', 'list', '--from', 'backups'], { isPlain: true })).toMatchObject({
        exitCode: 0,
      });
    },
  ));
