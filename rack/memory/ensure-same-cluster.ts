import { defineFault } from '../../core/fault.ts';
import type { JournalRecord } from '../../core/journal/journal-entry.ts';
import type { Memory } from '../../core/plan/step.ts';
import type { Files } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { clusterRecordOf, clusterRecordPath, isSameCluster, readClusterRecord } from './cluster-record.ts';
import { apiSettings } from './found-cluster.ts';
import { decodeMacs } from './machine-history.ts';

const otherCluster = defineFault<{ rack: string; api: string; directory: string }>('installer/other-cluster', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack, api, directory }) => `${directory} belongs to another cluster named ${rack}, with its API at ${api}`,
  state: () => 'Nothing was started, and its secrets and backups were not used.',
  remedy: ({ directory }) =>
    `Give this rack another name or its own state directory (--state). If the other cluster no longer exists, move its state directory away. If it is this cluster, delete ${clusterRecordPath(directory)}.`,
});

type Rack = Pick<RackSpec, 'name' | 'network' | 'machines' | 'secrets'>;
type StateFiles = Pick<Files, 'readText' | 'mode' | 'writeAtomically'>;

interface Place {
  /** Absolute. */
  readonly rackFile: string;
  readonly stateDirectory: string;
}

/**
 * Refuses the state directory of another cluster that has the same name, and records this one as its owner. Fault:
 * `installer/other-cluster`.
 */
export async function ensureSameCluster(spec: Rack, place: Place, files: StateFiles): Promise<void> {
  const { rackFile, stateDirectory: directory } = place;
  const known = await readClusterRecord(directory, files);
  const now = clusterRecordOf(spec, rackFile);
  const other = known === undefined ? await otherClusterInJournal(spec, directory, files) : undefined;
  if (other !== undefined) throw otherCluster({ rack: spec.name, api: other, directory });
  if (known !== undefined && !isSameCluster(known, now))
    throw otherCluster({ rack: spec.name, api: known.api, directory });
  if (JSON.stringify(known) !== JSON.stringify(now)) await recordCluster(spec, place, files);
}

/** Records the owner of a state directory, once there is something in it to protect. Never rejects. */
export async function recordCluster(spec: Rack, { rackFile, stateDirectory }: Place, files: StateFiles): Promise<void> {
  const names = ['secrets.age', 'backups', ...(spec.secrets?.file === undefined ? [] : ['journal.jsonl'])];
  try {
    const modes = await Promise.all(names.map((name) => files.mode(`${stateDirectory}/${name}`)));
    if (modes.every((mode) => mode === undefined)) return;
    const text = `${JSON.stringify(clusterRecordOf(spec, rackFile))}\n`;
    await files.writeAtomically(clusterRecordPath(stateDirectory), text, 0o600);
  } catch {
    // Commands that only read must work with a read-only state directory.
  }
}

/** For state without a record: the API of the journal's cluster, if it has no address or no machine of this rack. */
async function otherClusterInJournal({ network, machines }: Rack, directory: string, files: StateFiles) {
  // Commands that need the journal report why it cannot be read.
  const text = (await files.readText(`${directory}/journal.jsonl`).catch(() => undefined)) ?? '';
  if (text === '') return undefined;
  const { readJournal } = await import('../../core/journal/read-journal.ts');
  const records = readJournal(text).entries.map(({ record }) => record);
  if (!records.some((record) => record.type === 'step.confirmed' && record.step === 'bootstrap-etcd')) return undefined;
  const recorded = records.map(settingsIn).findLast((settings) => apiIn(settings) !== undefined) ?? {};
  const addresses = new Set(Object.values(recorded));
  const own = [...Object.values(apiSettings(network)), ...machines.map(({ address }) => address)];
  const macs = new Set(records.flatMap((record) => (record.type === 'step.started' ? decodeMacs(record.memory) : [])));
  // One machine that differs may be a replacement.
  const hasOtherHardware =
    macs.size > 0 && machines.length > 1 && machines.every(({ mac }) => mac !== undefined && !macs.has(mac));
  return hasOtherHardware || !own.some((address) => addresses.has(address)) ? apiIn(recorded) : undefined;
}

const apiIn = (settings: Memory | undefined): string | undefined =>
  settings?.['network.endpoint'] ?? settings?.['network.vip'];

/** The settings of an approved plan, or the addresses of a cluster that was found running. */
function settingsIn(record: JournalRecord): Memory | undefined {
  if (record.type === 'plan.approved') return record.settings;
  return record.type === 'step.started' && record.step === 'bootstrap-etcd' ? record.memory : undefined;
}
