import { defineFault } from '../../core/fault.ts';
import type { Disk } from '../../core/machines/machine.ts';

const diskNotNameable = defineFault<{ machine: string; disk: string; why: string }>('talos/disk-not-nameable', {
  kind: 'operator',
  exitCode: 4,
  title: ({ machine, disk, why }) => `${machine}: cannot build a unique Talos selector for disk ${disk}: ${why}`,
  state: () => 'No machine config was generated, and no disk was written.',
  remedy: () => 'In the rack file, select a disk that has a serial number or a WWID for this machine.',
});

/** Characters that Talos treats as glob syntax, or may in a future version. */
const patternCharacters = /[*?[\]{}\\]/;

/**
 * Builds the selector that Talos uses to find the install disk. Kernel names change between boots, so it uses the
 * serial number and the WWID. Both are used when available, because Talos takes the first match and serials are not
 * always unique. Throws `talos/disk-not-nameable`.
 */
export function installDiskSelector(
  disk: Pick<Disk, 'name' | 'serial' | 'wwid' | 'transport'>,
  machine: string,
): { serial?: string; wwid?: string } {
  const refuse = (why: string) => diskNotNameable({ machine, disk: disk.name, why });
  const { serial, wwid, transport } = disk;
  if (!serial && !wwid) throw refuse('it has neither a serial number nor a WWID');
  for (const name of [serial, wwid]) {
    if (name !== undefined && patternCharacters.test(name)) throw refuse(`Talos would read ${name} as a glob pattern`);
  }
  // Talos adds this condition to every selector, to exclude loop and device mapper devices.
  if (!transport) throw refuse('it has no transport, so Talos does not treat it as a physical disk');
  return { ...(serial ? { serial } : {}), ...(wwid ? { wwid } : {}) };
}

/** Returns the stable path of a disk that has neither a serial number nor a WWID, and is selected by its slot. */
export const installDiskPath = ({ serial, wwid, slot }: Pick<Disk, 'serial' | 'wwid' | 'slot'>): string | undefined =>
  serial || wwid || slot === undefined ? undefined : `/dev/disk/by-path/${slot}`;

/** Renders the selector as the CEL expression that Talos 1.14 expects. JSON string literals are valid in CEL. */
export const installDiskExpression = ({ serial, wwid }: ReturnType<typeof installDiskSelector>): string =>
  [
    'disk.transport != ""',
    ...(serial === undefined ? [] : [`disk.serial == ${JSON.stringify(serial)}`]),
    ...(wwid === undefined ? [] : [`disk.wwid == ${JSON.stringify(wwid)}`]),
  ].join(' && ');

const expressionForm =
  /^disk\.transport != ""(?: && disk\.serial == ("(?:[^"\\]|\\.)*"))?(?: && disk\.wwid == ("(?:[^"\\]|\\.)*"))?$/;

/** Parses an expression from `installDiskExpression`. Returns `undefined` for any other expression. */
export function parseInstallDiskExpression(expression: string): { serial?: string; wwid?: string } | undefined {
  const [whole, serial, wwid] = expressionForm.exec(expression) ?? [];
  if (whole === undefined) return undefined;
  return {
    ...(serial === undefined ? {} : { serial: JSON.parse(serial) as string }),
    ...(wwid === undefined ? {} : { wwid: JSON.parse(wwid) as string }),
  };
}
