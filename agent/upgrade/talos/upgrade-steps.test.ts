import { describe, expect, it } from 'vitest';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import { evaluateGates, pass } from '../../../core/plan/gate.ts';
import { minutes } from '../../../core/values/millis.ts';
import { observationOf, healthySpec as spec } from '../../../installer/preflight/testing/healthy-rack.ts';
import { machineUnreachable } from '../../../rack/machines/machine-faults.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { defaultPolicy } from '../default-policy.fixture.ts';
import type { UpgradeDeps } from './upgrade-deps.ts';
import { upgradeStepsFor } from './upgrade-steps.ts';

const entry = spec.machines[0]!;
const never = { uncertain: false, confirmed: false };
const { signal } = new AbortController();
const entries = { booted: 'Talos-v1.13.9.efi', next: 'Talos-v1.13.10.efi' };

/** The steps that upgrade cp-1 from v1.13.8 to v1.13.9, with `see` as its observed state. */
function stepsFor(see: () => Partial<TalosObservation>, more: object = {}) {
  const clock = new VirtualClock();
  const failures: string[] = [];
  const deps = {
    spec,
    clock,
    cluster: {},
    claim: { gate: { check: async () => pass } },
    target: { version: 'v1.13.9', image: '' },
    find: async () => observationOf(1, { mode: 'configured', stage: 'running', version: 'v1.13.8', ...see() }),
    wasStarted: () => true,
    journal: { pastOf: () => never },
    recordFailure: async (_entry: unknown, why: string) => void failures.push(why),
    ...more,
  } as unknown as UpgradeDeps;
  const steps = upgradeStepsFor(entry, deps, defaultPolicy(), { after: [], beside: [entry.name] });
  const step = (kind: string) => steps.find(({ id }) => id === `${kind}/${entry.name}`)!;
  const evaluate = (kind: string, gate: string) =>
    evaluateGates(step(kind).gates?.filter(({ id }) => id === gate) ?? [], {}, signal);
  return { clock, frozen: failures, step, evaluate };
}

describe.each(['mend', 'settle'])('the %s step, after the new version has responded', (kind) => {
  it('fails for a healthy machine that fell back to the previous version (talm#175)', async () => {
    const { step, frozen: failures } = stepsFor(() => ({}));
    await expect(step(kind).check(never, signal)).rejects.toMatchObject({ code: 'agent/fell-back', exitCode: 7 });
    expect(failures).toHaveLength(1);
  });

  it('marks an unreachable machine as failed before the step times out', async () => {
    const {
      step,
      clock,
      frozen: failures,
    } = stepsFor(() => {
      throw machineUnreachable({ name: entry.name, silent: [entry.address], reasons: [] });
    });
    await expect(step(kind).check(never, signal)).rejects.toMatchObject({ kind: 'environment' });
    await clock.sleep(minutes(26));
    await expect(step(kind).check(never, signal)).rejects.toMatchObject({ code: 'agent/not-back', exitCode: 7 });
    expect([failures.length, step(kind).timeout > minutes(26)]).toEqual([1, true]);
  });
});

describe('the upgrade steps of a machine', () => {
  it('report no fallback in a dry run for a machine that has not started', async () => {
    const { step, frozen: failures } = stepsFor(() => ({ stage: 'booting' }), { wasStarted: () => false });
    expect([(await step('settle').check(never, signal)).kind, failures]).toEqual(['blocked', []]);
  });

  it('do not cordon a node that Talos reports as not ready', async () => {
    const { evaluate } = stepsFor(() => ({ unmetConditions: ['time: time is not synced'] }));
    expect(await evaluate('cordon', 'machine-well')).toEqual({
      kind: 'wait',
      reason: mentioning('cp-1', 'time: time is not synced'),
    });
    const cluster = { talos: async () => [], kube: async () => undefined };
    expect(
      await stepsFor(() => ({ unmetConditions: [] }), { cluster }).evaluate('cordon', 'machine-well'),
    ).toMatchObject(pass);
  });

  it('do not uncordon a node whose default boot entry is not the running one', async () => {
    const { evaluate } = stepsFor(() => ({ version: 'v1.13.9' }), { cluster: { talos: async () => entries } });
    expect(await evaluate('uncordon', 'boot-entry')).toMatchObject({ fault: { code: 'agent/other-system-next' } });
  });

  it.each([
    { what: 'reboot a control plane when etcd is still healthy', isHealthy: true, calls: ['write', 'reboot'] },
    { what: 'do not reboot a control plane when another member has failed', isHealthy: false, calls: ['write'] },
    {
      what: 'do not reboot a machine when LINSTOR no longer reports its replicas',
      isHealthy: true,
      isWakeOnly: true,
      calls: ['write'],
    },
  ])('$what after the image is written', async ({ isHealthy, isWakeOnly = false, calls }) => {
    const called: string[] = [];
    const client = {
      images: async () => [{ name: '' }],
      lifecycleUpgrade: async () => void called.push('write'),
      etcdForfeitLeadership: async () => undefined,
      reboot: async () => void called.push('reboot'),
    };
    const members = ['cp-1', 'cp-2', 'cp-3'].map((hostname) => ({
      hostname,
      isHealthy: hostname !== 'cp-3' || isHealthy,
    }));
    const kube = {
      list: async () => (isWakeOnly ? [{ metadata: { name: 'linstor-controller' } }] : []),
      getFromService: async () => [],
      get: async () => undefined,
    };
    const { step } = stepsFor(() => ({}), {
      cluster: {
        talos: (_entry: unknown, use: (one: unknown) => unknown) => use(client),
        kube: (use: (one: unknown) => unknown) => use(kube),
      },
      queryEtcd: async () => ({ members, problems: [] }),
    });
    const applied = step('upgrade').apply?.(
      { observation: { version: 'v1.13.8', disks: [] }, isWritten: false, memory: {} },
      signal,
    );
    if (calls.includes('reboot')) await applied;
    else await expect(applied).rejects.toMatchObject({ code: 'agent/boot-held', kind: 'environment' });
    expect(called).toEqual(calls);
  });
});
