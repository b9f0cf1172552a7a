import { describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import { Journal } from '../../core/journal/journal.ts';
import { runPlan } from '../../core/plan/run-plan.ts';
import { done, type Step, todo } from '../../core/plan/step.ts';
import { minutes, seconds } from '../../core/values/millis.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { type ControlRequest, issueControlRequest } from './control-requests.ts';
import { withPauseAndLockGate } from './pause-and-lock-gate.ts';
import { watchControlRequests } from './watch-control-requests.ts';

/** A run that drains and changes two machines in sequence and records its effects. Each effect calls `during`. */
async function desk(
  during: (step: string, issue: (one: ControlRequest) => Promise<void>) => Promise<void> = async () => {},
) {
  const clock = new VirtualClock();
  const files = new MemoryFiles();
  const journal = await Journal.open('/rack/journal.jsonl', { files, clock });
  const [leaving, stop] = [new AbortController(), new AbortController()];
  const did: string[] = [];
  const events: Event[] = [];
  const emit = (event: Event) => void events.push(event);
  const issue = (one: ControlRequest) => issueControlRequest('/rack', one, { files, clock });
  const step = (id: string, after: string[], more: Partial<Step> = {}): Step => ({
    ...{ id, title: id, machine: id.split('/')[1]!, after, timeout: minutes(1) },
    check: async () => (did.includes(id) ? done : todo('to do')),
    async apply() {
      did.push(id);
      await during(id, issue);
    },
    ...more,
  });
  const plan = [
    step('fetch/a', [], { isHarmless: true }),
    step('fetch/b', [], { isHarmless: true }),
    step('drain/a', ['fetch/a', 'fetch/b']),
    step('boot/a', ['drain/a']),
    step('drain/b', ['boot/a']),
    step('boot/b', ['drain/b']),
  ];
  const run = async () => {
    const requests = await watchControlRequests({
      ...{ stateDirectory: '/rack', files, clock, journal, emit },
      leave: () => leaving.abort(),
    });
    const signals = { pause: leaving.signal, stop: stop.signal };
    const result = await runPlan({
      ...{ plan: withPauseAndLockGate(plan, requests), journal, clock, emit, pollEvery: seconds(2), ...signals },
    });
    await requests.close();
    return result;
  };
  return { run, order: issue, did, told: events, clock, journal };
}

describe('control requests from another terminal', () => {
  it('pause a run between two machines indefinitely, then resume it', async () => {
    const {
      run,
      order: issue,
      did,
      clock,
      told: events,
    } = await desk(async (step, give) => {
      if (step === 'drain/a') await give({ order: 'pause', reason: 'lunch' });
    });
    const running = run();
    await clock.sleep(minutes(90));
    expect(did).toEqual(['fetch/a', 'fetch/b', 'drain/a', 'boot/a']);
    expect(events).toContainEqual(
      expect.objectContaining({
        type: 'step.waiting',
        step: 'drain/b',
        reason: mentioning('lunch', 'rackwright resume'),
      }),
    );
    await issue({ order: 'resume' });
    expect(await running).toMatchObject({ failed: [], interrupted: false });
    expect(did).toHaveLength(6);
  });

  it('apply to a run that starts later, and are journalled once', async () => {
    const { run, order: issue, did, clock, journal } = await desk();
    await issue({ order: 'pause' });
    const running = run();
    await clock.sleep(minutes(5));
    expect(did).toEqual([]);
    await issue({ order: 'abort' });
    expect(await running).toMatchObject({ interrupted: true });
    expect(did).toEqual([]);
    const requests = journal.entries.flatMap(({ record }) => (record.type === 'order.given' ? [record.order] : []));
    expect(requests).toEqual(['pause', 'abort']);
  });

  it('block a locked machine, unless it is already in progress', async () => {
    const { run, did } = await desk(async (step, give) => {
      if (step !== 'drain/a') return;
      await give({ order: 'lock', machine: 'a', reason: 'late' });
      await give({ order: 'lock', machine: 'b', reason: 'memory' });
    });
    const { failed } = await run();
    expect(did.at(-1)).toBe('boot/a');
    expect(failed.map(({ step, fault }) => [step.id, fault.code])).toEqual([['drain/b', 'rack/machine-locked']]);
  });
});
