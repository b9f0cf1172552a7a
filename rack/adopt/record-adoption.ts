import type { Journal } from '../../core/journal/journal.ts';
import { identityMacs } from '../../core/machines/machine.ts';
import { configRecorder } from '../memory/config-recorder.ts';
import { recordFoundCluster, recordFoundMachine } from '../memory/found-cluster.ts';
import { rackMemory } from '../memory/rack-memory.ts';
import type { Adoption } from './plan-adoption.ts';
import type { Survey } from './survey.ts';

/** Records the machines as installed and their configs as last applied, so that `diff` can tell who changed a value. */
export async function recordAdoption(
  journal: Journal,
  { machines, unread }: Survey,
  { spec, secrets }: Adoption,
): Promise<void> {
  const memory = rackMemory(journal);
  const recordConfig = configRecorder(spec, { memory, secrets: { read: async () => secrets } });
  for (const { name, observation, config } of machines) {
    const { isConfirmed, isUnverified } = memory.installOf(name);
    if (!isConfirmed || isUnverified === true)
      await recordFoundMachine(journal, name, { macs: identityMacs(observation) });
    await recordConfig(name, { config, running: '' });
  }
  for (const { name } of unread)
    if (!memory.installOf(name).isConfirmed) await recordFoundMachine(journal, name, { macs: [], isUnverified: true });
  if (!memory.hasCluster()) await recordFoundCluster(journal, spec);
}
