/** Number of context lines around a change. */
const context = 3;

/** A unified diff with one hunk, from the first differing line to the last. Empty if the texts are equal. */
export function unifiedDiff(before: string, after: string): string {
  const [old, now] = [before, after].map((text) => text.replace(/\n$/, '').split('\n')) as [string[], string[]];
  if (before === after) return '';
  let start = 0;
  while (start < old.length && old[start] === now[start]) start += 1;
  let end = 0;
  while (end < Math.min(old.length, now.length) - start && old.at(-1 - end) === now.at(-1 - end)) end += 1;
  const from = Math.max(0, start - context);
  const common = (lines: readonly string[]) => lines.map((line) => ` ${line}\n`);
  const changed = (mark: string, lines: readonly string[]) =>
    lines.slice(start, lines.length - end).map((line) => `${mark}${line}\n`);
  const tail = common(old.slice(old.length - end, old.length - end + context));
  const [removed, added] = [changed('-', old), changed('+', now)];
  const length = (lines: readonly string[]) => start - from + lines.length + tail.length;
  return [
    `--- a\n+++ b\n@@ -${from + 1},${length(removed)} +${from + 1},${length(added)} @@\n`,
    ...[...common(old.slice(from, start)), ...removed, ...added, ...tail],
  ].join('');
}
