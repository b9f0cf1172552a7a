import { describe, expect, it } from 'vitest';
import { Journal } from '../../../../core/journal/journal.ts';
import { observationOf } from '../../../../installer/preflight/testing/healthy-rack.ts';
import { systemName, systemOf } from '../../../../rack/machines/upgrade-target.ts';
import { MemoryFiles } from '../../../../test/fakes/memory-files.ts';
import { VirtualClock } from '../../../../test/fakes/virtual-clock.ts';
import { hasGoneBack, versionBeforeUpgrade } from './upgrade-history.ts';

const old = observationOf(1, { version: 'v1.13.8' });

/** A journal in which w-1 responded on the new version and these steps were started afterwards. */
async function journalWith(...since: readonly string[]) {
  const journal = await Journal.open('/journal', { files: new MemoryFiles(), clock: new VirtualClock() });
  const memory = { runs: systemName(systemOf(old)), version: old.version, entry: 'Talos-v1.13.8.efi' };
  await journal.append({ type: 'step.started', step: 'upgrade/w-1', memory });
  await journal.append({ type: 'step.confirmed', step: 'upgrade/w-1' });
  for (const step of since) await journal.append({ type: 'step.started', step });
  return journal;
}

describe('a machine that responded on the new version', () => {
  it('has fallen back if it runs the previous version before the uncordon, and that version is known for the boot menu', async () => {
    const journal = await journalWith('cordon/w-1', 'uncordon/w-2');
    expect(hasGoneBack(journal, 'w-1', old)).toBe(true);
    expect(versionBeforeUpgrade(journal, 'w-1')).toEqual({ version: 'v1.13.8', entry: 'Talos-v1.13.8.efi' });
  });

  it('has not fallen back while it runs the new version, so a newer one can be installed', async () => {
    expect(hasGoneBack(await journalWith(), 'w-1', { ...old, version: 'v1.13.9' })).toBe(false);
  });

  it.each(['uncordon', 'rollback', 'install'])('is no longer on trial after %s', async (kind) => {
    const journal = await journalWith(`${kind}/w-1`);
    expect([hasGoneBack(journal, 'w-1', old), versionBeforeUpgrade(journal, 'w-1')]).toEqual([false, undefined]);
  });
});
