import { describe, expect, it } from 'vitest';
import { Journal } from '../../core/journal/journal.ts';
import { type GateVerdict, pass, wait } from '../../core/plan/gate.ts';
import { overrideGates } from '../../core/plan/override-gates.ts';
import { runPlan } from '../../core/plan/run-plan.ts';
import { done, type Step, todo } from '../../core/plan/step.ts';
import type { Hook } from '../../core/rack-spec/keys/hooks.ts';
import { minutes, seconds } from '../../core/values/millis.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { addHooks } from './add-hooks.ts';

const hook = (when: Hook['when']): Hook => ({ name: when, when, program: ['x'], minutes: 10 });
const all = (['before-run', 'before-machine', 'after-machine', 'after-run'] as const).map(hook);
const never = new AbortController().signal;

/** Drains and boots two machines, skipping those in `isDone`. Returns the steps and hook calls in order. */
async function run(answer: (about: string) => GateVerdict, isDone: readonly string[] = [], overrides = new Map()) {
  const clock = new VirtualClock();
  const journal = await Journal.open('/journal', { files: new MemoryFiles(), clock });
  const did: string[] = [];
  const step = (id: string, after: string[]): Step => {
    const machine = id.split('/')[1]!;
    return {
      ...{ id, title: id, machine, after, timeout: minutes(1) },
      check: async () => (did.includes(id) || isDone.includes(machine) ? done : todo('to do')),
      apply: async () => void did.push(id),
    };
  };
  const plan = [
    step('drain/a', []),
    step('boot/a', ['drain/a']),
    step('drain/b', ['boot/a']),
    step('boot/b', ['drain/b']),
  ];
  const evaluate = async ({ name }: Hook, machine = 'run') => {
    did.push(`${name} ${machine}`);
    return answer(`${name} ${machine}`);
  };
  const signals = { pause: never, stop: never };
  const hooked = overrideGates(addHooks(plan, all, { call: evaluate, clock }), overrides);
  const { failed } = await runPlan({
    plan: hooked,
    journal,
    clock,
    emit: () => {},
    pollEvery: seconds(60),
    ...signals,
  });
  return { did, failed: failed.map(({ step: { id }, fault }) => [id, fault.code]), journal };
}

describe('hooks', () => {
  it('run around the run and each machine, and block the next machine', async () => {
    const { did, failed } = await run(() => pass);
    expect(failed).toEqual([]);
    expect(did).toEqual([
      'before-run run',
      ...['before-machine a', 'drain/a', 'boot/a', 'after-machine a'],
      ...['before-machine b', 'drain/b', 'boot/b', 'after-machine b'],
      'after-run run',
    ]);
  });

  it('are skipped for machines that need no change', async () => {
    expect((await run(() => pass, ['a'])).did.filter((one) => one.endsWith(' a'))).toEqual([]);
  });

  it('fail when they stay not ready beyond their timeout', async () => {
    const { did, failed } = await run((about) => (about === 'after-machine a' ? wait('alarms are red') : pass));
    expect(failed).toEqual([['hook-after-machine/a', 'rack/hook-not-ready']]);
    expect(did).not.toContain('drain/b');
  });

  it('can be overridden with a reason, which is journaled', async () => {
    const overrides = new Map([['hook-before-run', 'the ticket system is down']]);
    const { failed, journal } = await run(
      (about) => (about === 'before-run run' ? wait('no ticket') : pass),
      [],
      overrides,
    );
    expect(failed).toEqual([]);
    expect(journal.entries[0]?.record).toMatchObject({ type: 'check.overridden', reason: 'the ticket system is down' });
  });
});
