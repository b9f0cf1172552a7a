import type { StatusLine } from '../../core/status-line.ts';
import { fitText } from '../text/fit-text.ts';
import { printable } from '../text/printable.ts';
import type { TerminalStyle } from '../text/terminal-style.ts';

/** Maximum lines of one kind, so that the status of a rack with a failed switch still fits on a page. */
const maxPerKind = 3;
const widest = 'CRITICAL'.length;
const indent = ' '.repeat(widest + 2);

/** Renders `rackwright status`: each status line, with its suggested command below it. */
export function renderStatus(lines: readonly StatusLine[], style: Pick<TerminalStyle, 'isUtf8'>): readonly string[] {
  const counts = new Map<string, number>();
  for (const { kind } of lines) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  const shown = new Map<string, number>();
  return lines.flatMap((line) => {
    const at = (shown.get(line.kind) ?? 0) + 1;
    shown.set(line.kind, at);
    if (line.kind === 'summary' || at <= maxPerKind) return [renderLine(line, style)];
    const more = (counts.get(line.kind) ?? 0) - maxPerKind;
    return at === maxPerKind + 1 ? [`${indent}and ${more} more of this kind; use -o wide to list all`] : [];
  });
}

function renderLine({ severity, says, next }: StatusLine, style: Pick<TerminalStyle, 'isUtf8'>): string {
  const first = `${fitText(severity.toUpperCase(), widest, style)}  ${printable(says, style)}`;
  return next === undefined ? first : `${first}\n${indent}${printable(`→ ${next}`, style)}`;
}
