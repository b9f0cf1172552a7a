import { defineFault } from '../../core/fault.ts';
import { pass, stop } from '../../core/plan/gate.ts';
import type { Plan } from '../../core/plan/step.ts';
import { beforeMachines } from './before-machines.ts';
import type { Orders } from './follow-orders.ts';

export const machineLocked = defineFault<{ name: string; reason: string }>('rack/machine-locked', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, reason }) => `${name} is locked: ${reason}`,
  state: ({ name }) => `${name} was not touched.`,
  remedy: ({ name }) => `Ask whoever locked it; then rackwright unlock ${name}, and run the same command again.`,
});

/** The same plan for a run that can be paused, and keeps off machines that are locked. The safe point is before a machine is begun. */
export const obeyOrders = (plan: Plan, { now }: Pick<Orders, 'now'>): Plan =>
  beforeMachines(plan, ({ machine = '' }) => [
    {
      id: 'orders',
      title: 'Nobody has paused this run or locked the machine',
      isFinal: true,
      async check() {
        const { paused, locked } = await now();
        const reason = locked.get(machine);
        if (reason !== undefined) return stop(machineLocked({ name: machine, reason }));
        if (paused === undefined) return pass;
        return { kind: 'wait', reason: `paused: ${paused}; rackwright resume lets it go on`, isPatient: true };
      },
    },
  ]).steps;
