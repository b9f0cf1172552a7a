import type { Goal } from './commands.ts';
import type { Cost } from './measure-command.ts';

export interface Measurement extends Cost {
  readonly title: string;
  readonly goal: Goal;
  readonly machines: number;
  readonly mebibytes: number;
  readonly isRight: boolean;
}

export interface Comparison {
  readonly roundTrip: number;
  readonly ours: Cost;
  readonly talosctl: Cost;
}

const goalSize = 1000;
const count = (machines: number) => machines.toLocaleString('en-US');
const time = (seconds: number) => `${seconds.toFixed(1)} s`;
const verdict = (missed: readonly (string | false)[]) =>
  missed.some(Boolean) ? `**Missed**: ${missed.filter(Boolean).join(', ')}` : 'Met';
const table = (head: readonly string[], rows: readonly (readonly string[])[]) =>
  [`| ${head.join(' | ')} |`, `|${'---|'.repeat(head.length)}`, ...rows.map((row) => `| ${row.join(' | ')} |`)].join(
    '\n',
  );

export const cellOf = ({ cpuSeconds, wallSeconds, mebibytes, isRight }: Measurement): string =>
  `${time(cpuSeconds)} (${time(wallSeconds)}), ${mebibytes.toFixed(0)} MiB${isRight ? '' : ', **wrong**'}`;

/** One Markdown row per command. Cells are CPU time (wall time) and peak memory; the goals apply to CPU time. */
export function scaleTable(all: readonly Measurement[]): string {
  const sizes = [...new Set(all.map(({ machines }) => machines))];
  const rows = [...Map.groupBy(all, ({ title }) => title)].map(([title, runs]) => {
    const perMachine = runs.map(({ cpuSeconds, machines }) => (cpuSeconds * 1000) / machines);
    const large = runs.find(({ machines }) => machines === goalSize);
    const { seconds = NaN, mebibytes = NaN } = runs[0]?.goal ?? {};
    return [
      title,
      ...sizes
        .map((size) => runs.find(({ machines }) => machines === size))
        .map((run) => (run === undefined ? 'not run' : cellOf(run))),
      `${perMachine.map((millis) => millis.toFixed(0)).join(', ')} ms`,
      `${seconds} s, ${mebibytes} MiB`,
      large === undefined
        ? 'Not measured'
        : verdict([
            runs.some(({ isRight }) => !isRight) && 'wrong result',
            large.cpuSeconds > seconds && 'CPU time',
            large.mebibytes > mebibytes && 'memory',
            perMachine.some((millis, at) => millis > (perMachine[at - 1] ?? Infinity)) && 'cost per machine grows',
          ]),
    ];
  });
  const head = sizes.map((size) => `${count(size)} machines`);
  return table(['Command', ...head, 'CPU time per machine', `Goal at ${count(goalSize)}`, 'Status'], rows);
}

export function comparisonTable(machines: number, all: readonly Comparison[]): string {
  const rows = all.flatMap(({ roundTrip, ours, talosctl }) => {
    const link = roundTrip === 0 ? 'no added latency' : `${roundTrip} ms round trip`;
    const row = (what: string, key: keyof Cost, goal: number) => {
      const ratio = ours[key] / talosctl[key];
      const status = ratio <= goal ? 'Met' : '**Missed**';
      return [`${what}, ${link}`, time(ours[key]), time(talosctl[key]), ratio.toFixed(2), `≤ ${goal}`, status];
    };
    return [row('CPU time', 'cpuSeconds', 1.5), row('Wall time', 'wallSeconds', 1)];
  });
  return table([`${count(machines)} machines`, '`get machines`', 'talosctl', 'Ratio', 'Goal', 'Status'], rows);
}
