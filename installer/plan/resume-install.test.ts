import { expect, it } from 'vitest';
import { seconds } from '../../core/values/millis.ts';
import { InstallableRack } from '../../test/fakes/cluster/installable-rack.ts';

it.each([
  { names: ['cp-1'], pause: 0 },
  { names: ['cp-1', 'cp-2', 'cp-3', 'node-1', 'node-2'], pause: 0 },
  { names: ['cp-1', 'cp-2', 'cp-3', 'node-1', 'node-2'], pause: 45 },
  { names: ['cp-1', 'cp-2', 'cp-3', 'node-1', 'node-2'], pause: 600 },
])(
  'resumes an install of $names.length machines $pause s after a crash at every journal record',
  async ({ names, pause }) => {
    let crashes = 0;
    for (; ; crashes++) {
      const rack = new InstallableRack(names);
      if ((await rack.install(crashes + 1)) !== undefined) break;
      await rack.clock.sleep(seconds(pause));
      const { failed, held } = (await rack.install()) ?? {};
      expect({
        crashes,
        failed,
        held,
        effects: rack.effects.map(({ what }) => what).toSorted(),
        modes: [await rack.files.mode('/talosconfig'), await rack.files.mode('/kubeconfig')],
      }).toEqual({
        crashes,
        failed: [],
        held: [],
        effects: ['bootstrap cp-1', ...names.map((name) => `config ${name}`), 'secrets'],
        modes: [0o600, 0o600],
      });
    }
    // The secrets, two files, the bootstrap and each machine have a record before and after, and the join has one.
    expect(crashes).toBe(2 * (4 + names.length) + 1);
  },
);
