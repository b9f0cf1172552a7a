import type { StatusLine } from '../../core/status-line.ts';

/**
 * Version 0.1.0 stored delivered problems without a `subject`. Gives each of those the subject of the current problem
 * that it describes, so that it is not reported as resolved and new.
 */
export function adoptSubjects(delivered: readonly StatusLine[], current: readonly StatusLine[]): readonly StatusLine[] {
  const unclaimed = new Set(current);
  return delivered.map((stored) => {
    if (stored.subject !== undefined) return stored;
    const words = new Set(stored.says.split(/[^\w./-]+|\.(?!\w)/));
    // Machine names and step ids appear in the old message as they are. Other subjects may have been reworded.
    const same = [...unclaimed].find(
      ({ kind, subject, machines }) =>
        kind === stored.kind && subject !== undefined && (machines === undefined || words.has(subject)),
    );
    if (same?.subject === undefined) return stored;
    unclaimed.delete(same);
    return { ...stored, subject: same.subject };
  });
}
