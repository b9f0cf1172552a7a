import type { Machine } from '../../../core/machines/machine.ts';
import { describeHardware } from '../../machines/describe-hardware.ts';
import { renderDisk } from '../../machines/matching/resolve-disk.ts';
import { lastObservationOf, selectorOf, writableDisks } from '../render-entry.ts';
import { proposedControlPlanes, type StarterEntry } from '../render-starter.ts';
import { parseListAnswer, type Wizard } from './question.ts';

/** The disks that a selector can uniquely match. */
function choicesOf(machine: Machine) {
  const disks = writableDisks(machine) ?? [];
  return disks.flatMap((disk) => {
    const selector = selectorOf(disk, disks);
    return selector === undefined ? [] : [{ selector, about: renderDisk(disk) }];
  });
}

/** Whether the machine has a disk that Talos can be installed on. */
export const isInstallable = (machine: Machine): boolean => choicesOf(machine).length > 0;

const describe = (machine: Machine) =>
  `${machine.macs[0] ?? machine.id} at ${machine.address ?? 'no address'}  ${describeHardware(lastObservationOf(machine) ?? {})}`;

const unknownIn = (answer: string, numbers: readonly string[]) => {
  const unknown = parseListAnswer(answer).find((word) => !numbers.includes(word));
  return unknown === undefined ? undefined : `${unknown} is not the number of an included machine.`;
};

/** Prompts for the machines to include, their roles and their install disks. Returns control planes first. */
export function* promptMachines(machines: readonly Machine[]): Wizard<readonly StarterEntry[]> {
  const all = machines.map((_, at) => String(at + 1));
  const without = (answer: string) => all.filter((number) => !parseListAnswer(answer).includes(number));
  const included = without(
    yield {
      id: 'left-out',
      explains: [
        'Discovered machines:',
        ...machines.flatMap((machine, at) => [
          `  ${at + 1}. ${describe(machine)}`,
          ...choicesOf(machine).map(({ about }) => `       ${about}`),
        ]),
      ],
      label: 'Numbers of the machines to exclude from the cluster',
      proposed: 'none',
      refuses: (answer) =>
        unknownIn(answer, all) ?? (without(answer).length === 0 ? 'At least one machine must remain.' : undefined),
    },
  );
  const controlPlanes = parseListAnswer(
    yield {
      id: 'control-planes',
      explains: [
        'Control planes run etcd: three tolerate one failure, five tolerate two. All other machines are workers.',
      ],
      label: 'Numbers of the control planes',
      proposed: included.slice(0, proposedControlPlanes(included.length)).join(' '),
      refuses: (answer) =>
        unknownIn(answer, included) ??
        (new Set(parseListAnswer(answer)).size % 2 === 0 ? 'Choose an odd number of control planes.' : undefined),
    },
  );
  const numbered = (numbers: readonly string[]) => machines.filter((_, at) => numbers.includes(String(at + 1)));
  const entries: StarterEntry[] = [];
  for (const [prefix, role, numbers] of [
    ['cp', 'controlplane', controlPlanes],
    ['node', 'worker', included.filter((one) => !controlPlanes.includes(one))],
  ] as const)
    for (const [at, machine] of numbered(numbers).entries()) {
      const name = `${prefix}-${at + 1}`;
      entries.push({ machine, words: { name, role, disk: yield* promptDisk(name, machine) } });
    }
  return entries;
}

/** Prompts for the install disk, with no default. Returns its selector, or `undefined` if there is only one disk. */
function* promptDisk(name: string, machine: Machine): Wizard<string | undefined> {
  if (writableDisks(machine)?.length === 1) return undefined;
  const choices = choicesOf(machine);
  const chosen = (answer: string) => choices.find((_, at) => answer === String(at + 1))?.selector;
  return chosen(
    yield {
      // The id includes the disks, so that a saved number is discarded if they change.
      id: ['disk', machine.id, ...choices.map(({ selector }) => selector)].join(' '),
      explains: [
        `${name} is ${describe(machine)}`,
        'Choose the install disk. Its data will be lost, but only later and after another confirmation:',
        ...choices.map(({ about }, at) => `  ${at + 1}. ${about}`),
      ],
      label: `Number of the install disk for ${name}`,
      refuses: (answer) => (chosen(answer) === undefined ? `Enter a number from 1 to ${choices.length}.` : undefined),
    },
  );
}
