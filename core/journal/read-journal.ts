import { firstHash, type JournalEntry, parseEntry } from './journal-entry.ts';

export interface ParsedJournal {
  /**
   * The valid entries, oldest first. For a compacted journal: the retained entries, the checkpoint, then all later
   * ones.
   */
  readonly entries: readonly JournalEntry[];
  /** Number of lines ignored because a superseded writer wrote them. */
  readonly voided: number;
  /** Length in bytes of the complete lines. Anything after that is a partial line left by a crash. */
  readonly completeBytes: number;
  readonly hasTornEnd: boolean;
  /** The first line (1-based) that breaks the chain. `entries` holds everything before it. */
  readonly broken?: { readonly line: number; readonly why: string };
}

/**
 * Parses a journal and verifies its hash chain. Fencing tokens resolve concurrent writes: the writer with the higher
 * token read the file after taking over, so anything that a lower token appended after that read is void.
 */
export function readJournal(text: string): ParsedJournal {
  const end = text.lastIndexOf('\n') + 1;
  const chain: JournalEntry[] = [];
  const voided = new Set<string>();
  let broken: ParsedJournal['broken'];
  let line = 0;
  for (let from = 0; from < end; ) {
    const to = text.indexOf('\n', from);
    line += 1;
    const entry = parseEntry(text.slice(from, to));
    const why = typeof entry === 'string' ? entry : appendToChain(chain, entry, voided);
    if (why !== undefined) {
      broken = { line, why };
      break;
    }
    from = to + 1;
  }
  const [first] = chain;
  const retained = first?.record.type === 'journal.compacted' ? first.record.kept : [];
  return {
    entries: retained.length === 0 ? chain : [...retained, ...chain],
    voided: voided.size,
    completeBytes: end === text.length ? Buffer.byteLength(text) : Buffer.byteLength(text.slice(0, end)),
    hasTornEnd: end < text.length,
    ...(broken === undefined ? {} : { broken }),
  };
}

/** Appends the entry to the chain, or returns why it does not belong there. */
function appendToChain(chain: JournalEntry[], entry: JournalEntry, voided: Set<string>): string | undefined {
  const last = chain.at(-1);
  const fence = entry.fence ?? 0;
  if (last === undefined) {
    const isCheckpoint = entry.record.type === 'journal.compacted' && entry.prev === entry.record.replaces.hash;
    if (!isCheckpoint && entry.prev !== firstHash) return 'not a valid first entry';
    chain.push(entry);
    return undefined;
  }
  const fenceOfLast = last.fence ?? 0;
  if (entry.prev === last.hash && fence >= fenceOfLast) {
    chain.push(entry);
    return undefined;
  }
  if (fence < fenceOfLast && (voided.has(entry.prev) || chain.some(({ hash }) => hash === entry.prev))) {
    voided.add(entry.hash);
    return undefined;
  }
  if (fence > fenceOfLast) {
    const at = chain.findLastIndex(({ hash }) => hash === entry.prev);
    const behind = chain.slice(at + 1);
    if (at >= 0 && behind.every((one) => (one.fence ?? 0) < fence)) {
      for (const { hash } of behind) voided.add(hash);
      chain.length = at + 1;
      chain.push(entry);
      return undefined;
    }
  }
  return 'the hash chain does not continue from the previous line';
}
