import { describe, expect, it } from 'vitest';
import type { PlannedMachine, PlannedStep } from '../../core/plan/plan-view.ts';
import { groupSteps } from './group-steps.ts';
import { renderPlan } from './render-plan.ts';

const stepOf = (verb: string, machine: string): PlannedStep => ({
  id: `${verb}/${machine}`,
  title: `${verb} ${machine}`,
  machine,
  after: [],
});
const inSequence = (steps: readonly PlannedStep[]): readonly PlannedStep[] =>
  steps.map((step, at) => ({
    ...step,
    after: steps
      .slice(0, at)
      .slice(-1)
      .map(({ id }) => id),
  }));
const machineOf = (name: string, before: string): PlannedMachine => ({
  name,
  role: 'worker',
  from: '10.0.0.1',
  address: '10.0.0.1',
  macs: [],
  changes: [{ document: 'system', path: 'Talos', before, after: 'v1.13.9' }],
});

describe('the steps of a plan', () => {
  it('are shown once for all machines of an upgrade, below the versions', () => {
    const names = ['node-10', 'node-1', 'node-2'];
    const steps = [
      ...names.map((name) => stepOf('Pre-pull the installer on', name)),
      { id: 'backup', title: 'Back up etcd', after: [] },
      ...inSequence(names.flatMap((name) => ['Cordon', 'Upgrade', 'Uncordon'].map((verb) => stepOf(verb, name)))),
    ];
    const machines = names.map((name) => machineOf(name, name === 'node-2' ? 'v1.13.7' : 'v1.13.8'));
    expect(renderPlan({ rack: 'lab', digest: 'abc', machines, steps })).toMatchInlineSnapshot(`
      "Plan abc for lab

      Talos v1.13.8 -> v1.13.9 on node-10, node-1
      Talos v1.13.7 -> v1.13.9 on node-2

      Steps (each starts when its dependencies are done):
        1. Pre-pull the installer on node-10, node-1, node-2
        2. Back up etcd
        3. For each MACHINE of node-10, node-1, node-2, one at a time:
             Cordon MACHINE
             Upgrade MACHINE
             Uncordon MACHINE

      No disk will be wiped."
    `);
  });

  it('stay apart if they differ', () => {
    const steps = [stepOf('Cordon', 'a'), stepOf('Drain', 'a'), stepOf('Cordon', 'b'), stepOf('Wipe', 'b')];
    expect(groupSteps(steps).map(({ titles }) => titles)).toEqual(steps.map(({ title }) => [title]));
  });

  it('are not called sequential if machines may run side by side', () => {
    const steps = [...inSequence([stepOf('Drain', 'a'), stepOf('Drain', 'b')]), stepOf('Drain', 'c')];
    expect(groupSteps(steps)).toEqual([{ titles: ['Drain MACHINE'], machines: ['a', 'b', 'c'], isSequential: false }]);
  });
});
