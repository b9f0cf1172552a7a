import { describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import { defineFault } from '../../core/fault.ts';
import { Journal } from '../../core/journal/journal.ts';
import type { PlanView } from '../../core/plan/plan-view.ts';
import { runPlan } from '../../core/plan/run-plan.ts';
import { done, type Plan, type Step, todo } from '../../core/plan/step.ts';
import { millis, minutes } from '../../core/values/millis.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { ReadCache } from '../access/read-cache.ts';
import type { OpenRack } from './open-rack.ts';
import { operate, type Proposal } from './operate.ts';

const refused = defineFault<{ what: string }>('test/operate-refused', {
  ...{ kind: 'operator', exitCode: 3, title: ({ what }) => `${what} refuses`, state: () => '', remedy: () => '' },
});

/** A one-step operation on a rack where a check blocks `cp-9`. It records its calls in order. */
async function desk(more: Partial<Proposal<string>> = {}, readOnly = false) {
  const clock = new VirtualClock();
  const journal = await Journal.open('/journal', { files: new MemoryFiles(), clock });
  const [pause, stop] = [new AbortController(), new AbortController()];
  const reported: string[] = [];
  const emit = (event: Event) => void reported.push(event.type);
  const signals = { pause: pause.signal, stop: stop.signal };
  const rack = {
    journal,
    readCache: new ReadCache(clock),
    orders: { standing: () => ({ locked: new Map() }), now: async () => ({ locked: new Map() }) },
    ports: { clock },
    options: { emit, readOnly, rackFile: { spec: { name: 'lab' } }, ...signals },
    execute: (plan: Plan) => runPlan({ ...{ plan, journal, clock, emit, pollEvery: millis(1) }, ...signals }),
  } as unknown as OpenRack;
  const step = (id: string, by: string, machine: string): Step => ({
    ...{ id, title: id, machine, after: [], timeout: minutes(1) },
    check: async () => (reported.includes(`${id} by ${by}`) ? done : todo('to do')),
    apply: async () => void reported.push(`${id} by ${by}`),
  });
  const held = { name: 'cp-9', blockedBy: ['cpu'] };
  const proposal: Proposal<string> = {
    view: { rack: 'lab', digest: 'd', machines: [held], steps: [{}] } as unknown as PlanView,
    ensureReady: async () => void reported.push('ready'),
    approve: async () => (reported.push('asked'), 'prompt'),
    assumed: 'a dry run',
    plan: (by) => [step('wipe', by, 'cp-1')],
    done: 'wiped',
    ...more,
  };
  const { work } = operate({ steps: async () => [], propose: async () => proposal });
  return { run: () => work(rack), told: reported, pause, step, journal };
}

describe('operate', () => {
  it('shows the plan, checks for blockers, prompts, and runs with the answer', async () => {
    const { run, told: reported } = await desk();
    expect(await run()).toEqual({ kind: 'done', what: 'wiped' });
    expect(reported).toEqual([
      ...['plan.proposed', 'ready', 'asked', 'plan.approved'],
      ...['step.started', 'wipe by prompt', 'step.done'],
    ]);
  });

  it('counts pending steps in a dry run, without prompting or applying', async () => {
    const { run, told: reported, journal } = await desk({}, true);
    expect(await run()).toEqual({ kind: 'shown', steps: 1 });
    expect([reported, journal.entries]).toEqual([['plan.proposed', 'ready'], []]);
  });

  it('fails a dry run on a step fault, unless a check already blocks that machine', async () => {
    const plan = (machine: string) => () => [
      {
        ...{ id: 'a', title: 'a', machine, after: [], timeout: minutes(1) },
        check: () => Promise.reject(refused({ what: 'a' })),
      },
    ];
    expect(await (await desk({ plan: plan('cp-1') }, true)).run()).toMatchObject({ kind: 'failed' });
    expect(await (await desk({ plan: plan('cp-9') }, true)).run()).toEqual({ kind: 'shown', steps: 1 });
  });

  it('does not prompt if there is a blocker', async () => {
    const thrown = await desk({ ensureReady: () => Promise.reject(refused({ what: 'etcd' })) });
    await expect(thrown.run()).rejects.toMatchObject({ code: 'test/operate-refused' });
    const left = await desk({ ensureReady: async () => ({ kind: 'interrupted' }) });
    expect(await left.run()).toEqual({ kind: 'interrupted' });
    expect([thrown.told, left.told]).toEqual([['plan.proposed'], ['plan.proposed']]);
  });

  it('treats Ctrl-C at the prompt as an interrupt and no as a refusal', async () => {
    const no = () => Promise.reject(refused({ what: 'the operator' }));
    await expect((await desk({ approve: no })).run()).rejects.toMatchObject({ code: 'test/operate-refused' });
    const { run, pause } = await desk({ approve: () => (pause.abort(), no()) });
    expect(await run()).toEqual({ kind: 'interrupted' });
  });
});
