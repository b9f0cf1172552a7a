import { createHash } from 'node:crypto';
import type { FaultView } from '../fault.ts';
import type { DiskVolume } from '../machines/machine.ts';
import type { Memory } from '../plan/step.ts';

/** The journal stores only what cannot be read back from the machines. */
export type JournalRecord = RecordContent & {
  /** Set on a record that another computer wrote; see causal-order.ts. */
  readonly origin?: { readonly id: string; readonly order: number };
  /** The record was reconstructed from the machines, and not written by the run that did the work. */
  readonly isInferred?: true;
};

type RecordContent =
  | { readonly type: 'run.started'; readonly rack: string; readonly command: string }
  /** Keyed by machine: the disk to be written and the contents found on it. */
  | {
      readonly type: 'plan.approved';
      readonly plan: string;
      readonly by: string;
      readonly disks: Memory;
      readonly found: Memory;
      /** Keyed by machine: its identity, role and address as text. Absent in older journals. */
      readonly machines?: Memory;
      /**
       * Keyed by machine: the fingerprint of the certificate that its config may be sent to. Absent in older journals.
       */
      readonly certificates?: Memory;
      /** The intended cluster settings; see rack/memory/check-settings.ts. */
      readonly settings: Memory;
    }
  | { readonly type: 'step.started'; readonly step: string; readonly memory?: Memory }
  | { readonly type: 'step.confirmed'; readonly step: string }
  | { readonly type: 'step.failed'; readonly step: string; readonly fault: FaultView }
  /** The operator allowed a `once` step to run again, with a reason. */
  | { readonly type: 'step.permitted'; readonly step: string; readonly reason: string }
  | { readonly type: 'run.ended'; readonly outcome: string }
  /** An installed machine requested a network boot. One record per boot; see rack/boots/boot-loop.ts. */
  | { readonly type: 'machine.netbooted'; readonly machine: string; readonly mac: string }
  /** The machine is in a boot loop. Its boot requests are ignored until an operator releases it. */
  | { readonly type: 'machine.frozen'; readonly machine: string; readonly reason: string }
  /** An operator released a frozen or removed machine; see rack/memory/decide-release.ts. */
  | {
      readonly type: 'machine.released';
      readonly machine: string;
      readonly reason: string;
      /**
       * MAC addresses of the removed machine; empty for the frozen one. Absent in older journals, where the release
       * applies to all machines of that name.
       */
      readonly macs?: readonly string[];
    }
  /** The layout of a disk right before it was overwritten; see rack/memory/rack-memory.ts. */
  | {
      readonly type: 'disk.kept';
      readonly machine: string;
      readonly disk: string;
      readonly path: string;
      readonly sizeBytes: string;
      readonly layout: readonly DiskVolume[];
    }
  /** Digests of the machine config that was sent; see rack/memory/sent-config.ts. */
  | { readonly type: 'config.sent'; readonly machine: string; readonly values: Memory; readonly replaced: Memory }
  /** The machine was removed from the cluster while unreachable; see rack/memory/removed-machines.ts. */
  | { readonly type: 'machine.removed'; readonly machine: string; readonly macs: readonly string[] }
  /**
   * The operator overrode a failed check. `says` is what was observed. Without `machine`, it applies to the whole rack.
   */
  | {
      readonly type: 'check.overridden';
      readonly check: string;
      readonly machine?: string;
      readonly says: string;
      readonly reason: string;
    }
  /** A checkpoint that replaces older entries and embeds those that are still relevant. */
  | {
      readonly type: 'journal.compacted';
      readonly replaces: { readonly entries: number; readonly hash: string };
      readonly kept: readonly JournalEntry[];
    }
  /** A control request from another terminal; see rack/control/control-requests.ts. */
  | {
      readonly type: 'order.given';
      readonly order: 'pause' | 'resume' | 'abort' | 'lock' | 'unlock';
      /** When it was issued (ISO 8601). A later run may be the one that writes the entry. */
      readonly at: string;
      readonly machine?: string;
      readonly reason?: string;
    }
  /** The operator requested a one-time network boot of an installed machine; see pxe/decision/netboot-once.ts. */
  | { readonly type: 'netboot.asked'; readonly machine: string }
  /** The machine has fetched everything for that network boot. */
  | { readonly type: 'netboot.served'; readonly machine: string };

export interface JournalEntry {
  readonly seq: number;
  readonly at: string;
  readonly record: JournalRecord;
  /** Hash of the previous entry; 64 zeroes for the first. */
  readonly prev: string;
  /** The writer's fencing token, which increases with each takeover. Absent if there can be no other writer. */
  readonly fence?: number;
  readonly hash: string;
}

export const firstHash = '0'.repeat(64);

/** Adds the hash, which covers all other fields and, through `prev`, all earlier entries. */
export function hashEntry(body: Omit<JournalEntry, 'hash'>): JournalEntry {
  return { ...body, hash: hashOf(body) };
}

/** Parses one journal line. Returns an error message if it is not a valid entry. */
export function parseEntry(line: string): JournalEntry | string {
  let entry: JournalEntry | null;
  try {
    entry = JSON.parse(line) as JournalEntry | null;
  } catch {
    return 'invalid JSON';
  }
  if (typeof entry !== 'object' || entry === null || typeof entry.record !== 'object') return 'not a journal entry';
  return hashOf(entry) === entry.hash ? entry : 'hash mismatch';
}

function hashOf({ seq, at, record, prev, fence }: Omit<JournalEntry, 'hash'>): string {
  const text = JSON.stringify(fence === undefined ? [seq, at, record, prev] : [seq, at, record, prev, fence]);
  return createHash('sha256').update(text).digest('hex');
}
