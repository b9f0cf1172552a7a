import { isDeepStrictEqual } from 'node:util';
import { isMap, isSeq, parseDocument } from 'yaml';
import { readYaml } from '../../talos/index.ts';

/**
 * Appends a machine to the text of a rack file, preserving every other character. `entry` holds its lines, indented by
 * two spaces. Returns `undefined` if inserting lines is not enough, for example when `machines` is a flow sequence.
 */
export function addMachineEntry(text: string, entry: readonly string[]): string | undefined {
  const { contents } = parseDocument(text);
  if (!isMap(contents) || contents.flow === true) return undefined;
  const machines = contents.get('machines', true);
  const lines = `${entry.join('\n')}\n`;
  if (machines === undefined) return ifOnlyAppended(text, `${text.trimEnd()}\n\nmachines:\n${lines}`);
  if (!isSeq(machines) || !machines.range) return undefined;
  const [start, end] = machines.range;
  if (machines.items.length === 0) {
    const rest = text.slice(end).replace(/^[^\S\n]*\n?/, '');
    return ifOnlyAppended(text, `${text.slice(0, start).trimEnd()}\n${lines}${rest}`);
  }
  if (machines.flow === true) return undefined;
  const indent = ' '.repeat(start - (text.lastIndexOf('\n', start - 1) + 1));
  const last = text.slice(0, end).trimEnd().length;
  const lineEnd = text.indexOf('\n', last);
  const [before, after] = lineEnd < 0 ? [`${text}\n`, ''] : [text.slice(0, lineEnd + 1), text.slice(lineEnd + 1)];
  return ifOnlyAppended(text, before + lines.replaceAll(/^ {2}/gm, indent) + after);
}

/** Returns the new text only if it parses to the old values plus one machine. */
function ifOnlyAppended(before: string, after: string): string | undefined {
  const [old, { machines = [], ...rest }] = [valuesOf(before), valuesOf(after)];
  return isDeepStrictEqual({ ...rest, machines: machines.slice(0, -1) }, { ...old, machines: old.machines ?? [] })
    ? after
    : undefined;
}

const valuesOf = (text: string) =>
  (readYaml(text, 'core').documents[0]?.toJS() ?? {}) as { readonly machines?: readonly unknown[] };
