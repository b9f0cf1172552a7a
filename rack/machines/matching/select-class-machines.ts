import { identityMacs, type Machine } from '../../../core/machines/machine.ts';
import type { Rack } from '../../../core/machines/rack.ts';
import { parseAddressRange } from '../../../core/rack-spec/keys/scalars.ts';
import { subnetsOf } from '../../../core/rack-spec/rack-network.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { resolveMachineClass } from '../../../core/rack-spec/resolve-classes.ts';
import { parseIpv4, renderIpv4 } from '../../../core/values/ipv4.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import { plural } from '../../../core/values/plural.ts';
import { matchClass } from '../../file/classes/match-class.ts';
import { type SelectorClass, selectorClasses } from '../../file/classes/selector-classes.ts';
import { describeConflict } from '../describe-conflict.ts';
import { isReservedBy } from './resolve-machines.ts';

export interface ClassSelection {
  /** The spec with the newly selected machines. A class gets all its machines at once or none. */
  readonly spec: RackSpec;
  /** Keyed by class: why it is not filled yet. */
  readonly waiting: ReadonlyMap<string, string>;
}

/** How long an unreachable machine that matched a class is expected to return. It may be rebooting or under repair. */
const expectedFor: Millis = minutes(24 * 60);

/**
 * Selects machines for each class from the discovered ones that match no entry. A class is filled only when exactly the
 * required number match. It waits if more match, or if another still might: one that is booting, or one that was seen
 * within a day and is unreachable. The result is deterministic. `now` is in epoch milliseconds.
 */
export function selectClassMachines(spec: RackSpec, rack: Rack, now: number): ClassSelection {
  const waiting = new Map<string, string>();
  const open = selectorClasses(spec).filter((one) => one.open > 0);
  if (open.length === 0) return { spec, waiting };
  const free = [...rack.machines.values()]
    .filter((machine) => describeConflict(machine) === undefined)
    .filter((machine) => !spec.machines.some((entry) => isReservedBy(entry, machine)));
  const unlisted = free.filter(({ talos }) => talos?.mode === 'maintenance');
  // Offered Talos, but not inspected yet.
  const uninspected = free.filter(({ talos, boot }) => talos === undefined && boot?.offered !== undefined);
  const unreachable = free.flatMap((machine) => {
    const { talos, boot, lastReading, lastSeen = lastReading?.at } = machine;
    if (talos !== undefined || boot?.offered !== undefined || lastReading?.observation.mode !== 'maintenance')
      return [];
    if (lastSeen === undefined || now - lastSeen > expectedFor) return [];
    return [{ machine, verdict: matchClass({ ...machine, talos: lastReading.observation }, spec) }];
  });
  const verdicts = unlisted.map((machine) => ({ machine, verdict: matchClass(machine, spec) }));
  let machines = spec.machines;
  for (const one of open) {
    const matching = verdicts.flatMap(({ machine, verdict }) =>
      verdict.kind === 'one' && verdict.name === one.name ? [machine] : [],
    );
    const undecided = verdicts.flatMap(({ machine, verdict }) =>
      verdict.kind === 'unknown' && verdict.name === one.name ? [machine] : [],
    );
    const doubtful = [...undecided, ...uninspected];
    const expected = unreachable.flatMap(({ machine, verdict }) =>
      (verdict.kind === 'one' || verdict.kind === 'unknown') && verdict.name === one.name ? [machine] : [],
    );
    const isClear = matching.length === one.open && doubtful.length === 0 && expected.length === 0;
    const entries = isClear ? entriesOf(one, matching, machines, spec) : undefined;
    if (entries === undefined) waiting.set(one.name, waitingFor(one, matching, doubtful, expected));
    else machines = [...machines, ...entries];
  }
  return { spec: { ...spec, machines }, waiting };
}

function waitingFor(
  { open, of }: SelectorClass,
  matching: readonly Machine[],
  doubtful: readonly Machine[],
  expected: readonly Machine[],
): string {
  const namesOf = (some: readonly Machine[]) => some.map(({ macs }) => macs[0] ?? '').join(', ');
  const seen = namesOf(matching);
  if (matching.length > open) {
    return `${matching.length} machines match, but the class needs ${open}: narrow the selector or disconnect machines (${seen})`;
  }
  if (matching.length === open && doubtful.length > 0) {
    return `${plural(open, 'machine matches', 'machines match')}, and ${doubtful.length} more may match once fully inspected (${namesOf(doubtful)})`;
  }
  if (matching.length === open && expected.length > 0) {
    return `${plural(open, 'machine matches', 'machines match')}, as did ${namesOf(expected)} within the last day (now unreachable): power it on, or exclude it with the selector`;
  }
  if (matching.length === open) return `a matching machine has no address in network.subnet yet (${seen})`;
  return `found ${(of.count ?? 0) - open + matching.length} of ${plural(of.count ?? 0, 'machine')}`;
}

/** Returns `undefined` if a machine cannot be identified or has no address yet. */
function entriesOf(
  { name, of }: SelectorClass,
  matching: readonly Machine[],
  machines: readonly MachineSpec[],
  spec: RackSpec,
): MachineSpec[] | undefined {
  const names = new Set(machines.map((machine) => machine.name));
  const taken = takenAddresses(spec, machines);
  const entries: MachineSpec[] = [];
  const identified = matching
    .map(({ talos, macs, address }) => ({
      mac: (talos === undefined ? macs : identityMacs(talos)).toSorted()[0],
      address,
    }))
    .toSorted((one, other) => ((one.mac ?? '') < (other.mac ?? '') ? -1 : 1));
  for (const { mac, address: observed } of identified) {
    const address = of.addresses === undefined ? observed : firstFree(of.addresses, taken);
    if (mac === undefined || address === undefined || taken.has(address)) return undefined;
    taken.add(address);
    const entry = { name: firstName(name, names), class: name, mac, address };
    names.add(entry.name);
    entries.push({ ...resolveMachineClass(entry, of), isChosen: true });
  }
  return entries;
}

export const takenAddresses = (spec: RackSpec, machines: readonly MachineSpec[]): Set<string | undefined> =>
  new Set([
    spec.network.vip,
    ...subnetsOf(spec).map(({ gateway }) => gateway),
    ...machines.map(({ address }) => address),
  ]);

export function firstName(name: string, names: ReadonlySet<string>): string {
  for (let number = 1; ; number += 1) if (!names.has(`${name}-${number}`)) return `${name}-${number}`;
}

export function firstFree(addresses: string, taken: ReadonlySet<string | undefined>): string | undefined {
  const range = parseAddressRange(addresses);
  const used = new Set([...taken].flatMap((address) => (address === undefined ? [] : [parseIpv4(address)])));
  for (let value = range?.first ?? 1; value <= (range?.last ?? 0); value += 1) {
    if (!used.has(value)) return renderIpv4(value);
  }
  return undefined;
}
