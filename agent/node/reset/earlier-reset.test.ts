import { describe, expect, it } from 'vitest';
import type { StepHistory } from '../../../core/plan/step.ts';
import { decodeMachineHistory } from '../../../rack/memory/machine-history.ts';
import { classifyEarlierReset } from './earlier-reset.ts';

const never: StepHistory = { uncertain: false, confirmed: false };
const started: StepHistory = { uncertain: true, confirmed: false, memory: { bootMark: 'b1' } };
const installed: StepHistory = { uncertain: false, confirmed: true };

const evaluate = (reset: StepHistory, install: StepHistory, talos: Parameters<typeof classifyEarlierReset>[2]) =>
  classifyEarlierReset(
    { installOf: () => decodeMachineHistory(install), resetOf: () => decodeMachineHistory(reset) },
    'cp-1',
    talos,
  );

describe('classifyEarlierReset', () => {
  it.each<[string, Parameters<typeof evaluate>, string]>([
    ['that never started', [never, installed, { mode: 'configured', bootMark: 'b1' }], 'none'],
    ['requested during the current boot', [started, never, { mode: 'configured', bootMark: 'b1' }], 'going-on'],
    ['of a machine in maintenance mode', [started, never, { mode: 'maintenance', bootMark: 'b2' }], 'going-on'],
    ['of a machine that was reinstalled', [started, installed, { mode: 'configured', bootMark: 'b9' }], 'void'],
    [
      'of a machine that booted from its disk again',
      [started, never, { mode: 'configured', bootMark: 'b2' }],
      'failed',
    ],
    ['of an unreachable machine', [started, never, undefined], 'failed'],
  ])('classifies a reset %s', (_what, [reset, install, talos], verdict) => {
    expect(evaluate(reset, install, talos)).toBe(verdict);
  });
});
