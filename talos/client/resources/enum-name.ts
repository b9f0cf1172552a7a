import { talosInvalidResponse } from '../../wire/talos-faults.ts';

/** Returns the name of a protobuf enum value. Throws `talos/garbled` if no supported Talos version defines it. */
export function enumName<Names extends Readonly<Record<string, number>>>(
  names: Names,
  value: number,
  about: { at: string; call: string },
): keyof Names & string {
  const found = Object.entries(names).find(([, number]) => number === value);
  if (found !== undefined) return found[0];
  const known = Object.keys(names).join(', ');
  throw talosInvalidResponse({ ...about, reason: `unknown enum value ${value} (expected one of ${known})` });
}
