import { parseAllDocuments } from 'yaml';
import { digText } from '../../../cluster/kube/kube-object.ts';
import { firstHash, hashEntry, type JournalEntry } from '../../../core/journal/journal-entry.ts';
import type { Memory } from '../../../core/plan/step.ts';
import { contractOf, digestConfig } from '../../../talos/index.ts';
import type { InstallSnapshot } from './install-snapshot.ts';

const journalPath = '.local/state/rackwright/demo/journal.jsonl';

/** Replaces the addresses and ports of one rack number with those of another. */
export const renumber = (text: string, from: number, to: number): string =>
  text
    .replaceAll(`127.${from}.`, `127.${to}.`)
    .replaceAll(new RegExp(`(127\\.0\\.0\\.1:2[0-3])${String(from).padStart(3, '0')}\\b`, 'g'), (_, start: string) =>
      start.concat(String(to).padStart(3, '0')),
    );

/** Moves a snapshot to another rack number. The journal's config digests and hash chain are computed again. */
export function relocateSnapshot(snapshot: InstallSnapshot, number: number): InstallSnapshot {
  const moved = {
    ...mapStrings(withoutSharedState(snapshot), (text) => renumber(text, snapshot.number, number)),
    number,
  };
  const hashes = new Map<string, string>();
  let prev = firstHash;
  const lines = (moved.files.get(journalPath)?.content ?? '').trimEnd().split('\n');
  const entries = lines.map((line) => {
    const { hash, ...body } = JSON.parse(Buffer.from(line, 'latin1').toString()) as JournalEntry;
    const { record } = body;
    const entry = hashEntry({
      ...body,
      record: record.type === 'config.sent' ? { ...record, values: digestsOf(moved, record.machine) } : record,
      prev,
    });
    prev = entry.hash;
    hashes.set(hash, prev);
    return `${JSON.stringify(entry)}\n`;
  });
  const rehashed = mapStrings(moved, (text) => text.replaceAll(/\b[0-9a-f]{64}\b/g, (old) => hashes.get(old) ?? old));
  const journal = {
    mode: 0,
    ...moved.files.get(journalPath),
    content: Buffer.from(entries.join('')).toString('latin1'),
  };
  return { ...rehashed, files: new Map(rehashed.files).set(journalPath, journal) };
}

/** The cluster's copy of the journal is compressed, so it cannot be renumbered. The next run publishes it again. */
function withoutSharedState(snapshot: InstallSnapshot): InstallSnapshot {
  const clusters = snapshot.rack.clusters.map(({ etcd, kubernetes }) => ({
    etcd,
    kubernetes: kubernetes && {
      ...kubernetes,
      objects: kubernetes.objects.filter(
        ({ object }) => object.metadata.labels?.['rackwright.dev/state'] === undefined,
      ),
    },
  }));
  return { ...snapshot, rack: { ...snapshot.rack, clusters } };
}

function digestsOf({ rack }: InstallSnapshot, machine: string): Memory {
  const install = rack.machines.get(machine)?.disks.find((disk) => disk.install !== undefined)?.install;
  if (install?.config === undefined) throw new Error(`${machine} is not installed`);
  const key = digText(parseAllDocuments(install.config)[0]?.toJS(), 'cluster', 'secret') ?? '';
  return digestConfig(install.config, { minor: contractOf(install.boot[0]), key });
}

function mapStrings<Value>(value: Value, change: (text: string) => string): Value {
  const visit = (one: unknown): unknown => {
    if (typeof one === 'string') return change(one);
    if (typeof one !== 'object' || one === null || ArrayBuffer.isView(one)) return one;
    if (Array.isArray(one)) return one.map(visit);
    if (one instanceof Map) return new Map(visit([...one]) as [unknown, unknown][]);
    if (one instanceof Set) return new Set(visit([...one]) as unknown[]);
    return Object.fromEntries(visit(Object.entries(one)) as [string, unknown][]);
  };
  return visit(value) as Value;
}
