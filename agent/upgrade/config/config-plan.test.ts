import { describe, expect, it } from 'vitest';
import { evaluateGates } from '../../../core/plan/gate.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { healthySpec as spec } from '../../../installer/preflight/testing/healthy-rack.ts';
import type { Difference } from '../../status/drift/difference.ts';
import { defaultPolicy } from '../default-policy.fixture.ts';
import type { ConfigDeps } from './config-deps.ts';
import { configPlan } from './config-plan.ts';

const worker = { ...spec.machines[0]!, name: 'w-1', role: 'worker' } as const;
const differences: readonly Difference[] = [
  { part: 'config', what: 'machine.features.trustdCheckExtKeyUsage', wanted: 'true', takes: 'apply' },
];
const planFor = (machines: readonly MachineSpec[], more: object, policy = defaultPolicy()) =>
  configPlan(
    machines.map((entry) => ({ entry, differences, isCordoned: false })),
    { spec, cluster: {}, claim: { step: { id: 'claim' }, gate: {} }, ...more } as unknown as ConfigDeps,
    policy,
  );

describe('configPlan', () => {
  it('soaks a machine before the next one gets the config', () => {
    const plan = planFor([worker, spec.machines[0]!], {}, defaultPolicy({ soak: minutes(5) }));
    expect(plan.map(({ id }) => id).join(' ')).toBe('claim settings/w-1 settle/w-1 soak/w-1 settings/cp-1 settle/cp-1');
    expect(plan.at(-2)?.after).toEqual(['soak/w-1']);
  });

  it.each([
    { version: 'v1.14.8', answer: { fault: { code: 'agent/control-planes-first' } } },
    { version: 'v1.15.0', answer: { kind: 'pass' } },
  ])(
    'allows trustdCheckExtKeyUsage on a worker only if all control planes run v1.15: the last one runs $version',
    async ({ version, answer }) => {
      const find = async ({ name }: MachineSpec) => ({ version: name === 'cp-3' ? version : 'v1.15.0' });
      const gates = planFor([worker], { find })[1]?.gates?.filter(({ id }) => id === 'control-planes-first') ?? [];
      expect(await evaluateGates(gates, { differences }, new AbortController().signal)).toMatchObject(answer);
    },
  );
});
