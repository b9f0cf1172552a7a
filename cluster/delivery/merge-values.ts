import type { HelmValues } from '../catalog/component.ts';

/** Merges values as Helm does: maps are merged, everything else is replaced, and `null` removes a value. */
export function mergeValues(base: HelmValues, over: HelmValues): HelmValues {
  const merged: Record<string, unknown> = { ...base };
  for (const [key, value] of Object.entries(over)) {
    const [ours, theirs] = [merged[key], value];
    merged[key] = isMap(ours) && isMap(theirs) ? mergeValues(ours, theirs) : theirs;
  }
  return merged;
}

const isMap = (value: unknown): value is HelmValues =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
