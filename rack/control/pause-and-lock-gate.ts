import { defineFault } from '../../core/fault.ts';
import { pass, stop } from '../../core/plan/gate.ts';
import type { Plan } from '../../core/plan/step.ts';
import { gateMachineStart } from './gate-machine-start.ts';
import type { ControlWatch } from './watch-control-requests.ts';

export const machineLocked = defineFault<{ name: string; reason: string }>('rack/machine-locked', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, reason }) => `${name} is locked: ${reason}`,
  state: ({ name }) => `${name} was not changed.`,
  remedy: ({ name }) =>
    `Check with the operator who locked it, then run rackwright unlock ${name} and repeat this command.`,
});

/** Adds a gate that honours pauses and machine locks. It applies at the safe point before work on a machine starts. */
export const withPauseAndLockGate = (plan: Plan, { now }: Pick<ControlWatch, 'now'>): Plan =>
  gateMachineStart(plan, ({ machine = '' }) => [
    {
      id: 'orders',
      title: 'Operations are not paused and the machine is not locked',
      isFinal: true,
      async check() {
        const { paused, locked } = await now();
        const reason = locked.get(machine);
        if (reason !== undefined) return stop(machineLocked({ name: machine, reason }));
        if (paused === undefined) return pass;
        return { kind: 'wait', reason: `paused: ${paused}; continue with rackwright resume`, isPatient: true };
      },
    },
  ]).steps;
