import { type Disk, identityMacs, type Machine, type TalosObservation } from '../../core/machines/machine.ts';
import { safeJson } from '../../core/values/safe-json.ts';
import { describeHardware } from '../machines/describe-hardware.ts';
import { renderDisk, uniqueDiskKey } from '../machines/matching/resolve-disk.ts';

/** Placeholder for a value that the operator must supply. Validation rejects it, with line and path. */
export const placeholder = 'CHANGE-ME';

/** The values of a machine entry that cannot be discovered. */
export interface EntryValues {
  readonly name: string;
  readonly role?: string | undefined;
  readonly class?: string | undefined;
  /** Defaults to its current address. */
  readonly address?: string | undefined;
  /** The disk selector without braces. Defaults to its only disk, or to the selector of its class. */
  readonly disk?: string | undefined;
}

/** Renders a machine entry, indented by two spaces. If there are several disks, the operator must choose one. */
export function renderEntry(machine: Machine, words: EntryValues): string[] {
  const { macs, uuid } = machine;
  const { name, role, class: of, address = machine.address ?? placeholder, disk } = words;
  const talos = lastObservationOf(machine);
  const mac = (talos === undefined ? macs : identityMacs(talos))[0];
  const about = describeHardware(talos ?? {});
  const disks = writableDisks(machine);
  return [
    ...(about === '' ? [] : [`  # ${comment(about)}`]),
    `  - name: ${name}`,
    ...(of === undefined ? [] : [`    class: ${of}`]),
    ...(role === undefined ? [] : [`    role: ${role}`]),
    ...(mac === undefined ? [] : [`    mac: ${mac}`]),
    ...(uuid === undefined ? [] : [`    # uuid: ${comment(uuid)}`]),
    `    address: ${address}`,
    ...(disk === undefined ? (of === undefined ? renderDisks(disks) : []) : [`    disk: { ${disk} }`]),
  ];
}

/** The current or last known observation. Hardware rarely changes, so an old one is good enough for a rack file. */
export const lastObservationOf = ({ talos, lastReading }: Machine): TalosObservation | undefined =>
  talos ?? lastReading?.observation;

/** The disks that Talos could be installed on; `undefined` if they have not been read yet. */
export const writableDisks = (machine: Machine): readonly Disk[] | undefined =>
  lastObservationOf(machine)?.disks.filter(({ readOnly, transport = '' }) => !readOnly && transport !== '');

/** A selector, without braces, that matches only this disk; `undefined` if the disk has no unique id. */
export function selectorOf(disk: Disk, disks: readonly Disk[]): string | undefined {
  const key = uniqueDiskKey(disk, disks);
  return key === undefined ? undefined : `${key}: ${safeJson(disk[key])}`;
}

/**
 * Renders the `disk` key. A single disk is filled in. Several are listed with their selectors, because the disk to wipe
 * is never guessed.
 */
function renderDisks(disks: readonly Disk[] | undefined): string[] {
  if (disks === undefined) return ['    # The disks have not been read yet.', '    disk: {}'];
  const [only, ...others] = disks;
  const own = only !== undefined && others.length === 0 ? selectorOf(only, disks) : undefined;
  if (only !== undefined && own !== undefined)
    return [
      '    # The only disk. All data on it will be lost:',
      `    #   ${comment(renderDisk(only))}`,
      `    disk: { ${own} }`,
    ];
  return [
    '    # The install disk. All data on it will be lost. Put one of these selectors between the braces:',
    ...disks.map((disk) => {
      const selector = selectorOf(disk, disks);
      const what = comment(renderDisk(disk));
      return selector === undefined
        ? `    #   no unique selector for ${what}`
        : `    #   ${comment(selector)}   is ${what}`;
    }),
    '    disk: {}',
  ];
}

/** Removes control characters, so that strings reported by a machine cannot break out of a YAML comment. */
const comment = (text: string): string => text.replaceAll(/[\u0000-\u001f\u007f-\u009f\u2028\u2029]/g, ' ');
