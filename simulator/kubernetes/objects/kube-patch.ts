import { isJson, type Json, listKeysOf } from './kube-fields.ts';

/** JSON merge patch (RFC 7396). */
export function mergePatch(target: unknown, change: unknown): unknown {
  return patched(target, change, () => undefined, '');
}

/**
 * Strategic merge patch, which kubectl and talosctl send for built-in kinds. Like a merge patch, but keyed lists are
 * merged item by item and `$patch: delete` removes an item. `$setElementOrder` and `$retainKeys` are ignored.
 */
export function strategicMergePatch(target: unknown, change: unknown): unknown {
  return patched(target, change, mergeList, '');
}

type MergeList = (field: string, target: unknown, change: readonly unknown[]) => unknown;

function patched(target: unknown, change: unknown, merge: MergeList, field: string): unknown {
  if (Array.isArray(change)) return merge(field, target, change) ?? change;
  if (!isJson(change)) return change;
  const result: Json = isJson(target) ? { ...target } : {};
  for (const [name, value] of Object.entries(change)) {
    if (name.startsWith('$')) continue;
    if (value === null) Reflect.deleteProperty(result, name);
    else result[name] = patched(result[name], value, merge, name);
  }
  return result;
}

function mergeList(field: string, target: unknown, change: readonly unknown[]): unknown {
  const keys = listKeysOf(field, change);
  if (keys === undefined || !Array.isArray(target)) return undefined;
  const isSame = (one: unknown, other: Json) => isJson(one) && keys.every((key) => one[key] === other[key]);
  let result: unknown[] = [...(target as unknown[])];
  for (const item of change as readonly Json[]) {
    const at = result.findIndex((one) => isSame(one, item));
    if (item['$patch'] === 'delete') result = result.filter((one) => !isSame(one, item));
    else if (at === -1) result.push(item);
    else result[at] = patched(result[at], item, mergeList, '');
  }
  return result;
}
