import { talosMinor } from '../node/talos-release.ts';
import types from './resource-types.json' with { type: 'json' };

/** Per Talos resource type: the first and last minor that has it, and the minor since which it is admin-only. */
const known: Readonly<Record<string, readonly number[]>> = types;

/** Every resource type of this Talos version. */
export const servedTypes = (version: string): readonly string[] =>
  Object.keys(known).filter((type) => isServed(type, version));

/** Whether this Talos version has the type. A type that the simulator does not populate is served empty. */
export function isServed(type: string, version: string): boolean {
  if (type === 'ResourceDefinitions.meta.cosi.dev' || type === 'Namespaces.meta.cosi.dev') return true;
  const [first = Number.POSITIVE_INFINITY, last = 0] = known[type] ?? [];
  const minor = talosMinor(version);
  return minor >= first && minor <= last;
}

/** Whether only an admin may read the type in this Talos version. */
export function isSensitive(type: string, version: string): boolean {
  const since = known[type]?.[2] ?? 0;
  return since > 0 && talosMinor(version) >= since;
}
