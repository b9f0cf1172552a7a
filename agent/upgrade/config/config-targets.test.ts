import { describe, expect, it } from 'vitest';
import { Journal } from '../../../core/journal/journal.ts';
import { healthySpec as spec } from '../../../installer/preflight/testing/healthy-rack.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { MemoryFiles } from '../../../test/fakes/memory-files.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { upgradeFailedAnnotation } from '../../disruption/cordon.ts';
import type { Difference } from '../../status/drift/difference.ts';
import { configTargets } from './config-targets.ts';

const differences: readonly Difference[] = [{ part: 'config', what: 'machine.sysctls.a', takes: 'apply' }];

/** The machines that get steps when cp-1 has a pending change and cp-3 was changed last. */
async function namesOf({ outcome, nodes = [] }: { outcome: string; nodes?: readonly object[] }) {
  const journal = await Journal.open('/journal', { files: new MemoryFiles(), clock: new VirtualClock() });
  await journal.append({ type: 'step.started', step: 'settings/cp-3' });
  await journal.append({ type: 'step.confirmed', step: 'settings/cp-3' });
  await journal.append({ type: 'run.ended', outcome });
  const kube = (use: (client: object) => unknown) => use({ list: async () => nodes });
  const rack = { journal, cluster: { kube }, options: { rackFile: { spec } } } as unknown as OpenRack;
  const targets = await configTargets(rack, spec.machines, new Map([['cp-1', { differences }]]));
  return targets.map(({ entry }) => entry.name);
}

describe('configTargets', () => {
  it('starts with the machine at which the previous run ended, before another gets the same change', async () => {
    expect(await namesOf({ outcome: 'failed' })).toEqual(['cp-3', 'cp-1']);
    expect(await namesOf({ outcome: 'done' })).toEqual(['cp-1']);
  });

  it('resumes a machine that was left cordoned, unless its upgrade failed', async () => {
    const node = (more: object) => ({
      metadata: { name: 'cp-2', annotations: { 'rackwright.dev/cordoned-for': 'upgrade', ...more } },
    });
    expect(await namesOf({ outcome: 'done', nodes: [node({})] })).toEqual(['cp-2', 'cp-1']);
    expect(await namesOf({ outcome: 'done', nodes: [node({ [upgradeFailedAnnotation]: 'it fell back' })] })).toEqual([
      'cp-1',
    ]);
  });
});
