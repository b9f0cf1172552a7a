import { defineFault } from '../../core/fault.ts';
import type { JournalRecord } from '../../core/journal/journal-entry.ts';
import type { Memory } from '../../core/plan/step.ts';
import type { Files } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { apiSettings } from './found-cluster.ts';

const otherCluster = defineFault<{ rack: string; api: string; directory: string }>('installer/other-cluster', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack, api, directory }) => `${directory} belongs to another cluster named ${rack}, with its API at ${api}`,
  state: () => 'Nothing was started, and its secrets and backups were not used.',
  remedy: () =>
    'Give this rack another name or its own state directory (--state). If the other cluster no longer exists, move its state directory away.',
});

/**
 * Refuses the state directory of a cluster that has the same name, but no VIP, endpoint or machine address of this
 * rack file. Fault: `installer/other-cluster`.
 */
export async function ensureSameCluster(
  { name, network, machines }: Pick<RackSpec, 'name' | 'network' | 'machines'>,
  directory: string,
  files: Pick<Files, 'readText'>,
): Promise<void> {
  // Commands that need the journal report why it cannot be read.
  const text = (await files.readText(`${directory}/journal.jsonl`).catch(() => undefined)) ?? '';
  // Every command gets here, so the journal is parsed only if it does not mention this VIP or endpoint.
  const isMentioned = Object.entries(apiSettings(network)).some(([key, value]) => text.includes(`"${key}":"${value}"`));
  if (text === '' || isMentioned) return;
  const { readJournal } = await import('../../core/journal/read-journal.ts');
  const records = readJournal(text).entries.map(({ record }) => record);
  if (!records.some((record) => record.type === 'step.confirmed' && record.step === 'bootstrap-etcd')) return;
  const recorded = records.map(settingsIn).findLast((settings) => apiIn(settings) !== undefined) ?? {};
  const api = apiIn(recorded);
  const addresses = new Set(Object.values(recorded));
  if (api !== undefined && !machines.some(({ address }) => addresses.has(address)))
    throw otherCluster({ rack: name, api, directory });
}

const apiIn = (settings: Memory | undefined): string | undefined =>
  settings?.['network.endpoint'] ?? settings?.['network.vip'];

/** The settings of an approved plan, or the addresses of a cluster that was found running. */
function settingsIn(record: JournalRecord): Memory | undefined {
  if (record.type === 'plan.approved') return record.settings;
  return record.type === 'step.started' && record.step === 'bootstrap-etcd' ? record.memory : undefined;
}
