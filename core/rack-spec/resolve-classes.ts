import type { DiskMatch } from './keys/disk-selector.ts';
import type { ClassSpec, MachineEntry, Role } from './keys/machine-entry.ts';
import { declaresPools, poolsOf } from './pools-of.ts';
import type { MachineSpec, RackFileSpec, RackSpec } from './rack-spec.ts';

/** Merges each class into its machines. The rack file must already be validated. */
export const resolveClasses = (file: RackFileSpec): RackSpec => ({
  ...file,
  machines: file.machines.map((entry) => resolveMachineClass(entry, classOf(file, entry))),
});

/** The class of an entry; `undefined` if it has none or the class is not defined. */
export const classOf = (
  { classes = {} }: Pick<RackFileSpec, 'classes'>,
  { class: name }: Pick<MachineEntry, 'class'>,
): ClassSpec | undefined => (name === undefined || !Object.hasOwn(classes, name) ? undefined : classes[name]);

/** Fills the unset keys of an entry from its class. `network`, `failureDomain` and `boot` are merged key by key. */
export function resolveMachineClass(entry: MachineEntry, of: ClassSpec | undefined): MachineSpec {
  const { role, disk, mirrorDisk = of?.mirrorDisk, storage, network, failureDomain, boot, ...own } = entry;
  const written = { storage: storage ?? of?.storage };
  const pools = poolsOf(written);
  const first = disk ?? of?.disk;
  const install = first && { ...first, ...(mirrorDisk && { mirror: mirrorDisk }) };
  return {
    ...inheritedKeys(of),
    ...own,
    ...requiredKeys(role ?? of?.role, install, written.storage && pools.flatMap(({ disks }) => disks)),
    ...(declaresPools(written) && { pools }),
    ...mergeKey('network', of?.network, network),
    ...mergeKey('failureDomain', of?.failureDomain, failureDomain),
    ...mergeKey('boot', of?.boot, boot),
  };
}

const inheritedKeys = ({ domain, talos, architecture, encryption }: ClassSpec = {}): Partial<MachineSpec> => ({
  ...(domain && { domain }),
  ...(talos && { talos }),
  ...(architecture && { architecture }),
  ...(encryption && { encryption }),
});

/** Validation guarantees that role and disk are set. */
function requiredKeys(role: Role | undefined, disk: DiskMatch | undefined, storage: readonly DiskMatch[] | undefined) {
  if (role === undefined || disk === undefined) throw new Error('a machine without role or disk passed validation');
  return {
    role,
    disk: storage === undefined || storage.length === 0 ? disk : { ...disk, except: storage },
    ...(storage === undefined ? {} : { storage }),
  };
}

const mergeKey = <Key extends string, Value extends object>(
  key: Key,
  ofClass: Value | undefined,
  own: Value | undefined,
): Partial<Record<Key, Value>> =>
  ofClass === undefined && own === undefined ? {} : ({ [key]: { ...ofClass, ...own } } as Record<Key, Value>);
