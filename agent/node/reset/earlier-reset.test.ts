import { describe, expect, it } from 'vitest';
import type { StepPast } from '../../../core/plan/step.ts';
import { decodeMachinePast } from '../../../rack/memory/machine-past.ts';
import { judgeEarlierReset } from './earlier-reset.ts';

const never: StepPast = { uncertain: false, confirmed: false };
const begun: StepPast = { uncertain: true, confirmed: false, memory: { bootMark: 'b1' } };
const installed: StepPast = { uncertain: false, confirmed: true };

const judge = (reset: StepPast, install: StepPast, talos: Parameters<typeof judgeEarlierReset>[2]) =>
  judgeEarlierReset(
    { installOf: () => decodeMachinePast(install), resetOf: () => decodeMachinePast(reset) },
    'cp-1',
    talos,
  );

describe('judgeEarlierReset', () => {
  it.each<[string, Parameters<typeof judge>, string]>([
    ['that never started', [never, installed, { mode: 'configured', bootMark: 'b1' }], 'none'],
    ['requested during the current boot', [begun, never, { mode: 'configured', bootMark: 'b1' }], 'going-on'],
    ['of a machine in maintenance mode', [begun, never, { mode: 'maintenance', bootMark: 'b2' }], 'going-on'],
    ['of a machine that was reinstalled', [begun, installed, { mode: 'configured', bootMark: 'b9' }], 'void'],
    ['of a machine that booted from its disk again', [begun, never, { mode: 'configured', bootMark: 'b2' }], 'failed'],
    ['of an unreachable machine', [begun, never, undefined], 'failed'],
  ])('classifies a reset %s', (_what, [reset, install, talos], verdict) => {
    expect(judge(reset, install, talos)).toBe(verdict);
  });
});
