/** Stands for the machine name in text that several machines share. */
export const anyMachine = 'MACHINE';

const word = /[\w-]+(\.[\w-]+)*/g;

/** Replaces a machine's name in its text, so that the texts of different machines can be compared. */
export const withoutMachine = (text: string, machine: string): string =>
  text.replaceAll(word, (found) => (found === machine ? anyMachine : found));

/** Puts these names in the place of the first `anyMachine`: `Drain cp-1, cp-2`. Later ones become `each`. */
export const withMachines = (text: string, machines: readonly string[]): string =>
  text.replace(anyMachine, () => machines.join(', ')).replaceAll(anyMachine, 'each');

/** Merges lines that differ only in their machine, in the order of their first occurrence. */
export function groupByMachine(
  lines: readonly { readonly text: string; readonly machine?: string }[],
): readonly string[] {
  const groups = Map.groupBy(lines, ({ text, machine }) =>
    machine === undefined ? text : withoutMachine(text, machine),
  );
  return [...groups].map(([shared, [first, ...others]]) =>
    first === undefined || others.length === 0
      ? (first?.text ?? shared)
      : withMachines(
          shared,
          [first, ...others].flatMap(({ machine }) => machine ?? []),
        ),
  );
}
