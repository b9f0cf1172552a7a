import { expect, it } from 'vitest';
import type { MachineDifferences } from '../../../agent/index.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { editConfig } from '../site/edit-config.ts';
import { expectExit } from '../site/expect-exit.ts';
import { type Site } from '../site/start-site.ts';
import { visitSite } from '../site/visit-site.ts';

const size = { controlPlanes: 1, workers: 1 };

const diff = async (site: Site) => {
  const { exitCode, err, out } = await site.run(['diff', 'rack.yaml', '-o', 'json'], { isPlain: true });
  expect(err).toBe('');
  const { items } = JSON.parse(out) as { items: MachineDifferences[] };
  return { exitCode, of: (name: string) => items.find((item) => item.name === name) };
};

it('shows the drift between each machine and the rack file, and which side changed', () =>
  visitSite(
    215,
    {
      change: (scenario) => resizeScenario(scenario, size),
      changeFile: (text) => resizeRackFile(text, size),
    },
    async (site) => {
      expectExit(await site.up(), 0);
      const journal = await site.journal();
      expect((await diff(site)).exitCode).toBe(0);

      await editConfig(site, '127.215.0.21', (config) => config.replace('debug: false', 'debug: true'));
      const edited = await diff(site);
      expect(edited.exitCode).toBe(2);
      expect(edited.of('cp-1')?.takes).toBe('nothing');
      expect(edited.of('node-1')).toMatchObject({
        takes: 'apply',
        differences: [{ what: 'debug', runs: 'true', wanted: 'false', changedBy: 'somebody' }],
      });

      await site.changeFile((text) => `${text}patches:\n  worker:\n    - inline: { machine: { env: { A: b } } }\n`);
      const changed = (await diff(site)).of('node-1');
      expect(changed?.takes).toBe('reboot');
      expect(changed?.differences).toContainEqual(expect.objectContaining({ what: 'machine.env.A', takes: 'reboot' }));
      expect(changed?.differences.find(({ what }) => what === 'machine.env.A')?.changedBy).toBe('rack-file');
      expect(await site.journal()).toEqual(journal);
    },
  ));
