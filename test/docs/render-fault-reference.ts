import { markdownTable, plainCell } from './markdown-table.ts';
import type { FaultText } from './read-fault-definitions.ts';

const introduction = `Every error has a stable code, printed on its \`code\` line and in \`fault.code\` of the JSON events. Match on the code: messages may be reworded.
Below, \`{name}\` stands for a value that is filled in, and \`/\` separates alternatives. See also [exit codes](exit-codes.md) and [troubleshooting](troubleshooting.md).`;

const kinds = [
  ['`operator`', 'You must change something; retrying alone does not help'],
  ['`environment`', 'A machine, network or file is not in the required state. A plan retries until the step times out'],
  ['`bug`', 'A defect in Rackwright'],
];

/** Renders docs/faults.md, with one table per code prefix. */
export function renderFaultReference(faults: readonly FaultText[]): string {
  const sorted = faults.toSorted((a, b) => (a.code < b.code ? -1 : 1));
  return `${[
    '# Fault codes',
    '<!-- Generated from the calls of defineFault. Update with: npx vitest run --project unit reference --update -->',
    introduction,
    markdownTable(['Kind', 'Meaning'], kinds),
    ...[...Map.groupBy(sorted, ({ code }) => code.replace(/\/.*/, ''))].flatMap(([prefix, group]) => [
      `## ${prefix}`,
      markdownTable(['Code', 'Kind', 'Exit code', 'Message', 'What to do'], group.map(rowOf)),
    ]),
  ].join('\n\n')}\n`;
}

const rowOf = ({ code, kind, exitCode, title, remedy }: FaultText): readonly string[] => [
  `\`${code}\``,
  kind,
  exitCode,
  plainCell(title),
  plainCell(remedy),
];
