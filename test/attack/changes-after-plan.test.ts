import { copyFile, readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { SimDisk } from '../../simulator/disk/sim-disk.ts';
import { resizeRackFile, resizeScenario } from '../../simulator/resize-rack.ts';
import { expectExit } from '../sim/harness/expect-exit.ts';
import type { TestRack } from '../sim/harness/start-test-rack.ts';
import { allWipes, withTestRack } from '../sim/harness/with-test-rack.ts';

let number = 70;
const size = { controlPlanes: 1, workers: 0 };
const patches = '\npatches:\n  all:\n    - file: patch.yaml\n';
const patchWith = (value: string) => `machine: { nodeLabels: { example.com/seen: ${value} } }\n`;

const atRack = (visit: (testRack: TestRack) => Promise<void>) =>
  withTestRack(
    ++number,
    {
      change: (scenario) => resizeScenario(scenario, size),
      changeFile: (text) => resizeRackFile(text, size).replace(/manifest: .*/, 'manifest: flux.yaml') + patches,
    },
    async (testRack) => {
      await writeFile(join(testRack.folder, 'patch.yaml'), patchWith('by-you'));
      await copyFile(resolve('simulator/flux-install.yaml'), join(testRack.folder, 'flux.yaml'));
      await visit(testRack);
    },
  );

describe('changes after the plan was shown', () => {
  it.concurrent('do not affect the machine config: files are used as they were read', () =>
    atRack(async (testRack) => {
      const killed = await testRack.up(undefined, {
        onEvent: (event, _, kill) => {
          if (event.type === 'plan.proposed') {
            void writeFile(join(testRack.folder, 'patch.yaml'), patchWith('by-nobody'));
            void testRack.changeFile((text) => text.replace('127.71.0.11', '127.71.0.99'));
          }
          if (event.type === 'step.done' && event.step === 'install/cp-1') kill();
        },
      });
      expectExit(killed, 'SIGKILL');
      expect(await readFile(join(testRack.folder, 'rack.yaml'), 'utf8')).toContain('127.71.0.99');
      const config = testRack.rack.machine('cp-1').disks[0]?.install?.config;
      expect(config).toContain('example.com/seen: by-you');
      expect(config).not.toContain('127.71.0.99');
      // A later change needs a new approval, so that it does not reach only some of the machines.
      expectExit(await testRack.up(['--yes']), 3, 'installer/settings-changed');

      await writeFile(join(testRack.folder, 'patch.yaml'), patchWith('by-you'));
      await testRack.changeFile((text) => text.replace('127.71.0.99', '127.71.0.11'));
      const finished = await testRack.up(['--yes'], {
        onEvent: ({ type }) => {
          if (type === 'plan.proposed') void writeFile(join(testRack.folder, 'flux.yaml'), 'no: [manifest');
        },
      });
      expectExit(finished, 0);
      expectExit(await testRack.up(['--yes']), 4, 'kube/not-a-manifest');
    }));

  it.concurrent('do not redirect the install to a disk that takes over the device name: the config selects by serial', () =>
    atRack(async (testRack) => {
      const run = await testRack.up(undefined, {
        onEvent: ({ type }) => {
          if (type !== 'plan.proposed') return;
          const { disks } = testRack.rack.machine('cp-1');
          disks[0] = new SimDisk({ ...disks[0]!.hardware, serial: 'OF-SOMEBODY', wwid: 'eui.0000000000000001' });
        },
      });
      expectExit(run, 1, 'talos/refused');
      expect(allWipes(testRack)).toBe(0);
    }));
});
