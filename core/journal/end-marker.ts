import type { Fault } from '../fault.ts';
import type { Files } from '../ports.ts';
import type { JournalEntry } from './journal-entry.ts';
import { journalOlder } from './journal-faults.ts';

type EndMarker = Pick<JournalEntry, 'seq' | 'at' | 'hash'>;

/** Path of the end marker, which records the last journal entry when a writer opens the journal and when a run ends. */
const endMarkerPath = (journalPath: string): string => journalPath.replace(/(\.jsonl)?$/, '.end');

/**
 * Reads the journal text, empty if there is no journal. Also returns `core/journal-older` if the entry in the end
 * marker is missing: the file is an older copy, was emptied or truncated, or belongs to another rack. The hash chain
 * alone cannot detect this.
 */
export async function readJournalText(
  path: string,
  files: Pick<Files, 'readText'>,
): Promise<{ readonly text: string; readonly older?: Fault }> {
  // Read the marker first: a concurrent writer appends an entry to the journal before it updates the marker.
  const end = parseEndMarker(await files.readText(endMarkerPath(path)));
  const text = (await files.readText(path)) ?? '';
  if (end === undefined || text.includes(end.hash)) return { text };
  return { text, older: journalOlder({ path, endPath: endMarkerPath(path), ...end }) };
}

export const writeEndMarker = (
  path: string,
  { seq, at, hash }: EndMarker,
  files: Pick<Files, 'writeAtomically'>,
): Promise<void> => files.writeAtomically(endMarkerPath(path), `${JSON.stringify({ seq, at, hash })}\n`, 0o600);

/** An unreadable marker is ignored: the journal is authoritative. */
function parseEndMarker(text = ''): EndMarker | undefined {
  const [, seq, at, hash] = /^\{"seq":(\d+),"at":"([^"]+)","hash":"([0-9a-f]{64})"\}$/.exec(text.trim()) ?? [];
  return at === undefined || hash === undefined ? undefined : { seq: Number(seq), at, hash };
}
