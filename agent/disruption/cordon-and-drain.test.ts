import { expect, it } from 'vitest';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { cordonAndDrain } from './cordon-and-drain.ts';

it('drains a node unless it is the only one in the cluster', () => {
  const [first, second] = ['cp-1', 'w-1'].map((name) => ({ name }) as MachineSpec);
  const steps = (...machines: readonly MachineSpec[]) =>
    cordonAndDrain(first!, { spec: { machines }, cluster: {} } as never, []).map(({ id }) => id);
  expect(steps(first!, second!)).toEqual(['cordon/cp-1', 'drain/cp-1']);
  expect(steps(first!)).toEqual(['cordon/cp-1']);
});
