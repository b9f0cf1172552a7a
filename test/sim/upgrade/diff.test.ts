import { expect, it } from 'vitest';
import type { MachineDifferences } from '../../../agent/index.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { editConfig } from '../harness/edit-config.ts';
import { type TestRack } from '../harness/start-test-rack.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 1, workers: 1 };

const diff = async (testRack: TestRack) => {
  const { exitCode, err, out } = await testRack.run(['diff', 'rack.yaml', '-o', 'json'], { isPlain: true });
  expect(err).toBe('');
  const { items } = JSON.parse(out) as { items: MachineDifferences[] };
  return { exitCode, of: (name: string) => items.find((item) => item.name === name) };
};

it('shows the drift between each machine and the rack file, and which side changed', () =>
  withTestRack(
    215,
    {
      isInstalled: true,
      change: (scenario) => resizeScenario(scenario, size),
      changeFile: (text) => resizeRackFile(text, size),
    },
    async (testRack) => {
      const journal = await testRack.journal();
      expect((await diff(testRack)).exitCode).toBe(0);

      await editConfig(testRack, '127.215.0.21', (config) => config.replace('debug: false', 'debug: true'));
      const edited = await diff(testRack);
      expect(edited.exitCode).toBe(2);
      expect(edited.of('cp-1')?.takes).toBe('nothing');
      expect(edited.of('node-1')).toMatchObject({
        takes: 'apply',
        differences: [{ what: 'debug', runs: 'true', wanted: 'false', changedBy: 'somebody' }],
      });

      await testRack.changeFile((text) => `${text}patches:\n  worker:\n    - inline: { machine: { env: { A: b } } }\n`);
      const changed = (await diff(testRack)).of('node-1');
      expect(changed?.takes).toBe('reboot');
      expect(changed?.differences).toContainEqual(expect.objectContaining({ what: 'machine.env.A', takes: 'reboot' }));
      expect(changed?.differences.find(({ what }) => what === 'machine.env.A')?.changedBy).toBe('rack-file');
      expect(await testRack.journal()).toEqual(journal);
    },
  ));
