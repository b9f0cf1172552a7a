import type { StampedEvent } from '../../../core/event.ts';
import type { MachineListReport } from '../../../core/machines/machine-report.ts';
import type { Finished } from './measure-command.ts';

export interface Goal {
  readonly seconds: number;
  readonly mebibytes: number;
}

export interface Command {
  readonly title: string;
  readonly argv: readonly string[];
  /** At 1,000 machines. */
  readonly goal: Goal;
  /** Whether the output accounts for every machine. A wrong result is not a measurement. */
  readonly isRight: (run: Finished, machines: number) => boolean;
}

export const upGoal: Goal = { seconds: 100, mebibytes: 600 };

export const status: Command = {
  title: '`status`',
  argv: ['status', 'rack.yaml'],
  goal: { seconds: 5, mebibytes: 300 },
  isRight: ({ out }, machines) => out.includes(`${machines}/${machines} machines are ready`),
};

export const getMachines: Command = {
  title: '`get machines`',
  argv: ['get', 'machines', 'rack.yaml', '-o', 'json'],
  goal: { seconds: 10, mebibytes: 300 },
  isRight({ exitCode, out }, machines) {
    if (exitCode !== 0) return false;
    const { items, unidentified } = JSON.parse(out) as MachineListReport;
    return items.filter(({ state }) => state === 'configured').length === machines && unidentified.length === 0;
  },
};

export const diff: Command = {
  title: '`diff`',
  argv: ['diff', 'rack.yaml'],
  goal: { seconds: 15, mebibytes: 400 },
  isRight: ({ exitCode }) => exitCode === 0,
};

/** Without `--yes`, the command ends where it would prompt. It needs a newer version in the rack file. */
export const upgradePlan: Command = {
  title: '`upgrade`, up to its plan',
  argv: ['upgrade', 'rack.yaml', '-o', 'json'],
  goal: { seconds: 12, mebibytes: 400 },
  isRight({ out }, machines) {
    const events = out.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line) as StampedEvent]));
    const { gates = [] } = events.find((event) => event.type === 'plan.proposed')?.plan ?? {};
    return gates.some((one) => one.gate === 'boot-entry' && one.status === 'pass' && one.machines.length === machines);
  },
};
