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
  remedy: () =>
    'Give this rack another name or its own state directory (--state). If the other cluster no longer exists, move its state directory away. If it is this cluster, run rackwright secrets claim.',
});

type Rack = Pick<RackSpec, 'name' | 'network' | 'machines' | 'secrets'>;
type StateFiles = Pick<Files, 'readText' | 'mode' | 'writeAtomically'>;

interface Place {
  /** Absolute. */
  readonly rackFile: string;
  readonly stateDirectory: string;
  /** The command puts new hardware in the place of old, so the rack file may name none of the recorded machines. */
  readonly replacesMachines?: boolean | undefined;
}

/**
 * Refuses the state directory of another cluster that has the same name, and records this one as its owner. Fault:
 * `installer/other-cluster`.
 */
export async function ensureSameCluster(spec: Rack, place: Place, files: StateFiles): Promise<void> {
  const { rackFile, stateDirectory: directory, replacesMachines = false } = place;
  const known = await readClusterRecord(directory, files);
  const now = clusterRecordOf(spec, rackFile, known);
  if (known === undefined) {
    const api = await otherClusterInJournal(spec, { directory, replacesMachines }, files);
    if (api !== undefined) throw otherCluster({ rack: spec.name, api, directory });
  } else {
    // Another user's checkout may be unreadable.
    const wasMoved = known.rackFile !== rackFile && (await files.mode(known.rackFile).catch(() => 0)) === undefined;
    if (!isSameCluster(known, now, { wasMoved, replacesMachines }))
      throw otherCluster({ rack: spec.name, api: known.api, directory });
  }
  if (JSON.stringify(known) !== JSON.stringify(now)) await recordCluster(spec, place, files);
}

/** Makes this rack the owner of a state directory, whichever cluster was recorded there. */
export async function claimState(spec: Rack, { rackFile, stateDirectory }: Place, files: StateFiles): Promise<void> {
  const record = clusterRecordOf(spec, rackFile, await readClusterRecord(stateDirectory, files));
  await files.writeAtomically(clusterRecordPath(stateDirectory), `${JSON.stringify(record)}\n`, 0o600);
}

/** Records the owner of a state directory, once there is something in it to protect. Never rejects. */
export async function recordCluster(spec: Rack, place: Place, files: StateFiles): Promise<void> {
  const names = ['secrets.age', 'backups', ...(spec.secrets?.file === undefined ? [] : ['journal.jsonl'])];
  try {
    const modes = await Promise.all(names.map((name) => files.mode(`${place.stateDirectory}/${name}`)));
    if (modes.some((mode) => mode !== undefined)) await claimState(spec, place, files);
  } catch {
    // Commands that only read must work with a read-only state directory.
  }
}

/** For state without a record: the API of the journal's cluster, if it has no address or no machine of this rack. */
async function otherClusterInJournal(
  { network, machines }: Rack,
  { directory, replacesMachines }: { readonly directory: string; readonly replacesMachines: boolean },
  files: StateFiles,
) {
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
  const hasOtherHardware =
    !replacesMachines &&
    macs.size > 0 &&
    machines.length > 0 &&
    machines.every(({ mac }) => mac !== undefined && !macs.has(mac));
  return hasOtherHardware || !own.some((address) => addresses.has(address)) ? apiIn(recorded) : undefined;
}

const apiIn = (settings: Memory | undefined): string | undefined =>
  settings?.['network.endpoint'] ?? settings?.['network.vip'];

/** The settings of an approved plan, or the addresses of a cluster that was found running. */
function settingsIn(record: JournalRecord): Memory | undefined {
  if (record.type === 'plan.approved') return record.settings;
  return record.type === 'step.started' && record.step === 'bootstrap-etcd' ? record.memory : undefined;
}
