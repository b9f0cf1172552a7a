import { isMap, isScalar, isSeq } from 'yaml';
import { isAbsent, keysOf, textOf, valueOf } from '../../document/config-document.ts';

/** Whether a node of a config holds a generated value. A missing node equals `null` and the empty string. */
export function isSameValue(node: unknown, value: unknown): boolean {
  if (value === undefined || value === null) return isAbsent(node);
  if (Array.isArray(value))
    return (
      isSeq(node) && node.items.length === value.length && value.every((one, at) => isSameValue(node.items[at], one))
    );
  if (typeof value !== 'object')
    return isAbsent(node)
      ? value === ''
      : isScalar(node) && textOf(node) === (typeof value === 'string' ? value : JSON.stringify(value));
  const entries = new Map(Object.entries(value));
  return (
    isMap(node) &&
    [...keysOf(node), ...entries.keys()].every((key) => isSameValue(valueOf(node, key), entries.get(key)))
  );
}
