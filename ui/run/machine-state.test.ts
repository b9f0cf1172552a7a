import { describe, expect, it } from 'vitest';
import { samplePlan } from '../testing/sample-run.ts';
import { machineStates, stateOf } from './machine-state.ts';
import type { StepStatus } from './run-view.ts';

const machine = { name: 'cp-1', role: 'controlplane' };
const steps = (...statuses: StepStatus[]) => ({
  plan: samplePlan,
  steps: statuses.map((status, index) => ({ id: `step-${index}`, title: 'A step', machine: 'cp-1', status })),
});

describe('stateOf', () => {
  it('is "not seen" until the machine is observed', () => {
    expect(stateOf(machine, steps()).word).toMatchInlineSnapshot(`"not seen"`);
  });

  it('uses the Talos stage name', () => {
    expect(stateOf({ ...machine, stage: 'shutting down' }, steps())).toBe(machineStates['shutting down']);
  });

  it('shows an unknown stage verbatim', () => {
    expect(stateOf({ ...machine, stage: 'levitating' }, steps())).toMatchObject({ word: 'levitating', ascii: '?' });
  });

  it('gives a failed step precedence over the stage', () => {
    expect(stateOf({ ...machine, stage: 'running' }, steps('done', 'failed', 'held')).word).toBe('failed');
  });

  it('is ready only when all steps of the machine are done', () => {
    expect(stateOf({ ...machine, stage: 'running' }, steps('done', 'running')).word).toBe('running');
    expect(stateOf({ ...machine, stage: 'running' }, steps('done', 'done')).word).toBe('ready');
  });

  it('is not ready for a machine that was only discovered', () => {
    const { steps: found } = steps('done');
    expect(stateOf({ ...machine, stage: 'maintenance' }, { steps: found }).word).toBe('maintenance');
  });

  it('ignores the steps of other machines', () => {
    expect(stateOf({ ...machine, name: 'cp-2' }, steps('failed'))).toBe(stateOf(machine, steps()));
  });

  it('has one printable ASCII glyph for each state, so that colour is never needed', () => {
    for (const state of Object.values(machineStates)) expect(state.ascii).toMatch(/^[!-~]$/);
  });
});
