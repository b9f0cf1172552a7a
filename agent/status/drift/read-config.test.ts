import { expect, it } from 'vitest';
import { talosRefused } from '../../../talos/wire/talos-faults.ts';
import type { Difference } from './difference.ts';
import { dryRunConfig } from './read-config.ts';

const { signal } = new AbortController();
const apply: Difference = { part: 'config', what: 'machine.files', takes: 'apply' };
const talos = (message?: string, requests: unknown[] = []) => ({
  async applyConfiguration({ mode, dryRun }: { mode: string; dryRun?: boolean }) {
    requests.push({ mode, dryRun });
    if (message !== undefined) throw talosRefused({ at: '10.0.0.11', call: 'ApplyConfiguration', reason: message });
    return { mode: 'TRY' as const, details: '', warnings: [] };
  },
});

it('dry-runs in try mode, the only mode that leaves a pending try-mode config alone', async () => {
  const requests: unknown[] = [];
  expect(await dryRunConfig('', [apply], talos(undefined, requests), { signal })).toEqual([apply]);
  expect(requests).toEqual([{ mode: 'TRY', dryRun: true }]);
});

it('trusts Talos when it reports that a change needs a reboot', async () => {
  const late = talos("this config change can't be applied in immediate mode");
  expect(await dryRunConfig('', [apply], late, { signal })).toMatchObject([{ takes: 'reboot' }]);
});

it('fails if Talos would reject the config, unless an upgrade comes first', async () => {
  const unregistered = talos('not registered');
  await expect(dryRunConfig('', [apply], unregistered, { signal })).rejects.toThrow('not registered');
  const upgrade: Difference = { part: 'talos', what: 'Talos', takes: 'upgrade' };
  expect(await dryRunConfig('', [upgrade, apply], unregistered, { signal })).toMatchObject([
    upgrade,
    { takes: 'upgrade' },
  ]);
});
