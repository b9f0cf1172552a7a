import { describe, expect, it } from 'vitest';
import { Journal } from '../../core/journal/journal.ts';
import { rackMemory } from '../../rack/memory/rack-memory.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { healthySpec } from '../preflight/testing/healthy-rack.ts';
import { ensureNoneJoins } from './refuse-install.ts';

/** Runs the full-install guard on a rack in which these steps are done. */
async function installAfter(...done: readonly string[]) {
  const journal = await Journal.open('/journal', { files: new MemoryFiles(), clock: new VirtualClock() });
  for (const step of done) await journal.append({ type: 'step.confirmed', step });
  const options = { rackFile: { spec: healthySpec } } as OpenRack['options'];
  return () => ensureNoneJoins({ memory: rackMemory(journal), options });
}

describe('ensureNoneJoins', () => {
  it('refuses to add a control plane to an existing cluster', async () => {
    expect(await installAfter('bootstrap-etcd', 'install/cp-1', 'install/cp-2')).toThrow(mentions('cp-3'));
  });

  it('passes if all control plane installs have started or there is no cluster yet', async () => {
    expect(await installAfter('bootstrap-etcd', 'install/cp-1', 'install/cp-2', 'install/cp-3')).not.toThrow();
    expect(await installAfter('install/cp-1')).not.toThrow();
  });
});
