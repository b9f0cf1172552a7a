import { gateNameOf } from '../plan/gate-names.ts';

/** Standard names for released JSON fields that mislead. Output has both. */
export const standardFields: ReadonlyMap<string, string> = new Map([
  ['says', 'message'],
  ['troubles', 'problems'],
  ['isWhole', 'isIntact'],
  ['knowsUntil', 'lastActivityAt'],
  ['mayPass', 'isTransient'],
  ['isOver', 'isResolved'],
  ['begun', 'firing'],
  ['over', 'resolved'],
  ['untold', 'suppressed'],
  ['sees', 'peers'],
  ['seenAs', 'seenByPeers'],
  ['runs', 'current'],
  ['wanted', 'desired'],
  ['takes', 'action'],
]);

/** Values that are printed unchanged: maps whose keys are data, and journal records, which are covered by a hash. */
const verbatim = ['sees', 'seenAs', 'options', 'record'];

/** Copies JSON data, adding the standard name after each misleading field, and `gateName` after each `gate`. */
export function withStandardFields<Value>(value: Value): Value {
  if (Array.isArray(value)) return value.map(withStandardFields) as Value;
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value;
  const fields = Object.entries(value).flatMap(([name, given]: [string, unknown]) => {
    const inner = verbatim.includes(name) ? given : withStandardFields(given);
    const added =
      name === 'gate' && typeof inner === 'string'
        ? ['gateName', gateNameOf(inner)]
        : [standardFields.get(name), inner];
    const [standard] = added;
    return typeof standard === 'string' && !(standard in value) ? [[name, inner], added] : [[name, inner]];
  });
  return Object.fromEntries(fields) as Value;
}
