import { describe, expect, it } from 'vitest';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import type { Event } from '../event.ts';
import { defineFault } from '../fault.ts';
import { Journal } from '../journal/journal.ts';
import { minutes, seconds } from '../values/millis.ts';
import { type Gate, type GateVerdict, pass, stop, wait } from './gate.ts';
import { runPlan } from './run-plan.ts';
import { blocked, defineStep, done, type Plan, type Step, todo } from './step.ts';

const busy = defineFault<undefined>('test/busy', {
  kind: 'environment',
  title: () => 'the machine is busy',
  state: () => '',
  remedy: () => '',
});
const refused = defineFault<undefined>('test/refused', {
  kind: 'operator',
  title: () => 'the machine refused',
  state: () => '',
  remedy: () => '',
});

/** An in-memory test setup. A step is done when its id is in `world`. */
async function setUp() {
  const ports = { files: new MemoryFiles(), clock: new VirtualClock() };
  const journal = await Journal.open('/journal', ports);
  const events: Event[] = [];
  const world = new Set<string>();
  const applied: string[] = [];
  const pause = new AbortController();
  const stop = new AbortController();
  const step = (id: string, after: string[] = [], more: Partial<Step> = {}): Step => ({
    id,
    title: `Do ${id}`,
    after,
    timeout: minutes(1),
    check: async () => (world.has(id) ? done : todo(`${id} is not there`)),
    apply: async () => {
      applied.push(id);
      world.add(id);
    },
    ...more,
  });
  const run = (plan: Plan) =>
    runPlan({
      plan,
      journal,
      clock: ports.clock,
      emit: (event) => void events.push(event),
      pollEvery: seconds(1),
      pause: pause.signal,
      stop: stop.signal,
    });
  return { ...ports, journal, events, world, applied, pause, stop, step, run };
}

describe('runPlan', () => {
  it('applies pending steps in plan order and skips those that are done', async () => {
    const { step, run, world, applied } = await setUp();
    world.add('a');
    const result = await run([step('a'), step('b', ['a']), step('c', ['b']), step('d', ['a'])]);
    expect(applied.toSorted()).toEqual(['b', 'c', 'd']);
    expect(applied.indexOf('b')).toBeLessThan(applied.indexOf('c'));
    expect(result).toMatchObject({ failed: [], held: [], interrupted: false });
    expect(result.done.toSorted()).toEqual(['a', 'b', 'c', 'd']);
  });

  it('starts ready steps concurrently', async () => {
    const { step, run, world } = await setUp();
    const together = Promise.withResolvers<undefined>();
    let running = 0;
    const result = await run(
      ['a', 'b', 'c'].map((id) =>
        step(id, [], {
          apply: async () => {
            if (++running === 3) together.resolve(undefined);
            await together.promise;
            world.add(id);
          },
        }),
      ),
    );
    expect(result.done).toHaveLength(3);
  });

  it('flushes the start before the effect and the confirmation after the observation', async () => {
    const { step, run, world, journal } = await setUp();
    const seen: unknown[] = [];
    await run([
      step('a', [], {
        apply: async () => {
          seen.push(journal.entries.map(({ record }) => record.type));
          world.add('a');
        },
      }),
    ]);
    expect(seen).toEqual([['step.started']]);
    expect(journal.entries.map(({ record }) => record.type)).toEqual(['step.started', 'step.confirmed']);
  });

  it('holds only the dependents of a failed step', async () => {
    const { step, run, applied } = await setUp();
    const result = await run([
      step('bad', [], {
        apply: async () => {
          throw refused(undefined);
        },
      }),
      step('child', ['bad']),
      step('grandchild', ['child']),
      step('other'),
    ]);
    expect(result.failed.map((one) => one.fault.code)).toEqual(['test/refused']);
    expect(result.held).toEqual(['child', 'grandchild']);
    expect(applied).toEqual(['other']);
  });

  it('times out with the last status and reports that the run can be resumed', async () => {
    const { step, run, clock, events } = await setUp();
    const { failed } = await run([
      step('wait', [], {
        check: async () => blocked(clock.monotonic() < 30_000 ? 'booting' : 'no address'),
        timeout: minutes(2),
      }),
    ]);
    expect(failed[0]?.fault).toMatchObject({ code: 'core/step-timeout', exitCode: 6 });
    expect(failed[0]?.fault.message).toMatch(mentions('2m00s', 'no address'));
    expect(events.filter((event) => event.type === 'step.waiting').map((event) => event.reason)).toEqual([
      'booting',
      'no address',
    ]);
  });

  it('reports the remaining time with each status, except while the timeout is suspended', async () => {
    const { step, run, clock, events } = await setUp();
    const patient: Gate = {
      ...{ id: 'lunch', title: 'Nobody is at lunch' },
      check: async () => (clock.monotonic() < 60_000 ? { kind: 'wait', reason: 'lunch', isPatient: true } : pass),
    };
    await run([
      step('boots', [], {
        check: async () => (clock.monotonic() < 60_000 ? blocked('booting') : done),
        timeout: minutes(2),
      }),
      step('eats', [], { gates: [patient] }),
    ]);
    const waits = events.flatMap((event) => (event.type === 'step.waiting' ? [[event.reason, event.leftMillis]] : []));
    expect(waits).toEqual([
      ['booting', minutes(2)],
      ['lunch', undefined],
    ]);
  });

  it('retries after an environment fault', async () => {
    const { step, run, world } = await setUp();
    let tries = 0;
    const { failed } = await run([
      step('a', [], {
        apply: async () => {
          if (++tries < 3) throw busy(undefined);
          world.add('a');
        },
      }),
    ]);
    expect([tries, failed]).toEqual([3, []]);
  });

  it('waits before reapplying a step whose effect is delayed', async () => {
    const { step, run, world, clock } = await setUp();
    const at: number[] = [];
    await run([
      step('a', [], {
        apply: async () => {
          at.push(clock.monotonic());
          if (at.length === 3) world.add('a');
        },
      }),
    ]);
    expect(at).toEqual([0, 1000, 2000]);
  });

  it('never repeats a once step within a run, even if its effect is delayed', async () => {
    const { step, run } = await setUp();
    let wipes = 0;
    const { failed } = await run([
      step('wipe', [], {
        once: true,
        apply: async () => {
          wipes++;
        },
        check: async () => todo('still blank', { untouched: wipes > 0 }),
      }),
    ]);
    expect(wipes).toBe(1);
    expect(failed[0]?.fault.code).toBe('core/step-timeout');
  });

  it.each([
    ['started and never confirmed', [{ type: 'step.started', step: 'wipe' }] as const],
    [
      'started and failed',
      [
        { type: 'step.started', step: 'wipe' },
        { type: 'step.failed', step: 'wipe', fault: { code: '', title: '', state: '', remedy: '', places: [] } },
      ] as const,
    ],
    [
      'confirmed and later undone',
      [
        { type: 'step.started', step: 'wipe' },
        { type: 'step.confirmed', step: 'wipe' },
      ] as const,
    ],
  ])('does not repeat a once step that was %s, and asks the operator to decide', async (_what, records) => {
    const { step, run, journal, applied } = await setUp();
    for (const record of records) await journal.append(record);
    const { failed } = await run([step('wipe', [], { once: true })]);
    expect(applied).toEqual([]);
    expect(failed[0]?.fault).toMatchObject({ code: 'core/once-uncertain', exitCode: 3 });
    expect(failed[0]?.fault.remedy).toContain('--retry wipe');
  });

  it('retries an unconfirmed once step if it provably had no effect or the operator permits it', async () => {
    const evident = await setUp();
    await evident.journal.append({ type: 'step.started', step: 'wipe', memory: { boot: '1' } });
    await evident.run([
      evident.step('wipe', [], {
        once: true,
        check: async (past) =>
          evident.world.has('wipe') ? done : todo('blank', { untouched: past.memory?.['boot'] === '1' }),
      }),
    ]);
    expect(evident.applied).toEqual(['wipe']);

    const permitted = await setUp();
    await permitted.journal.append({ type: 'step.started', step: 'wipe' });
    await permitted.journal.append({ type: 'step.permitted', step: 'wipe', reason: 'looked at it' });
    await permitted.run([permitted.step('wipe', [], { once: true })]);
    expect(permitted.applied).toEqual(['wipe']);
  });

  it('limits concurrent steps of a kind and suspends the timeout of queued steps', async () => {
    const { step, run, world, clock } = await setUp();
    let most = 0;
    const inProgress = new Set<string>();
    const install = (id: string): Step =>
      step(id, [], {
        once: true,
        timeout: minutes(1),
        turn: { of: 'install', limit: 2 },
        check: async () => {
          if (world.has(id)) inProgress.delete(id);
          return world.has(id) ? done : inProgress.has(id) ? blocked('installing') : todo('blank');
        },
        apply: async () => {
          inProgress.add(id);
          most = Math.max(most, inProgress.size);
          void clock.sleep(seconds(50)).then(() => world.add(id));
        },
      });
    const ids = ['a', 'b', 'c', 'd', 'e', 'f', 'g'];
    const result = await run([...ids.map(install), step('other')]);
    expect([result.done.toSorted(), result.failed]).toEqual([[...ids, 'other'], []]);
    expect(most).toBe(2);
  });

  it('checks a queued step once, and again when it gets a slot', async () => {
    const { step, run, world } = await setUp();
    const looks: string[] = [];
    const plan = ['a', 'b', 'c'].map((id) => {
      let polls = 0;
      return step(id, [], {
        turn: { of: 'install', limit: 1 },
        timeout: minutes(60),
        check: async () => {
          looks.push(id);
          if (world.has(id)) return done;
          return polls === 0 ? todo('blank') : (polls += 1) > 20 ? (world.add(id), done) : blocked('installing');
        },
        apply: async () => void (polls = 1),
      });
    });
    expect((await run(plan)).done).toEqual(['a', 'b', 'c']);
    const before = (id: string, other: string) => looks.slice(0, looks.lastIndexOf(other)).filter((one) => one === id);
    expect([before('b', 'a').length, before('c', 'b').length]).toEqual([1, 1]);
  });

  it('counts steps started by an earlier run, frees the slot of a failed step, and never queues a done step', async () => {
    const { step, run, journal, world, clock, applied } = await setUp();
    await journal.append({ type: 'step.started', step: 'begun' });
    world.add('finished');
    void clock.sleep(seconds(30)).then(() => world.add('begun'));
    const turn = { of: 'install', limit: 1 };
    let beganAt: number | undefined;
    const result = await run([
      step('begun', [], {
        once: true,
        turn,
        timeout: minutes(2),
        check: async () => (world.has('begun') ? done : blocked('installing')),
      }),
      step('finished', [], { once: true, turn }),
      step('bad', [], {
        turn,
        check: async () => {
          if (world.has('begun')) throw refused(undefined);
          return todo('blank');
        },
      }),
      step('next', [], {
        turn,
        timeout: minutes(2),
        apply: async () => {
          beganAt = clock.monotonic();
          applied.push('next');
          world.add('next');
        },
      }),
    ]);
    expect(result.done.toSorted()).toEqual(['begun', 'finished', 'next']);
    expect(beganAt).toBeGreaterThanOrEqual(30_000);
  });

  it('evaluates gates right before each apply with the check result, and journals the start only if all pass', async () => {
    const { step, run, world, journal, events } = await setUp();
    const asked: string[] = [];
    const gate = (id: string, answers: GateVerdict[]): Gate<number> => ({
      id,
      title: id,
      check: async (found) => {
        asked.push(`${id} ${found}, ${journal.entries.length} records`);
        return answers.shift() ?? pass;
      },
    });
    let looks = 0;
    let effects = 0;
    await run([
      defineStep<number>({
        ...step('a'),
        check: async () => (world.has('a') ? done : todo('to do', { found: (looks += 1) })),
        gates: [gate('first', [wait('a budget has no room')]), gate('second', [])],
        apply: async (found) => {
          asked.push(`apply ${found}, ${journal.entries.length} records`);
          if ((effects += 1) === 2) world.add('a');
        },
      }),
    ]);
    expect(asked).toEqual([
      ...['first 1, 0 records'],
      ...['first 2, 0 records', 'second 2, 0 records', 'apply 2, 1 records'],
      // The third check is the one after the apply.
      ...['first 4, 1 records', 'second 4, 1 records', 'apply 4, 2 records'],
    ]);
    expect(events).toContainEqual(expect.objectContaining({ type: 'step.waiting', reason: 'a budget has no room' }));
  });

  it('fails a step with the fault of a gate, and lets a later run start it even if it is a once step', async () => {
    const { step, run, applied, journal } = await setUp();
    const gates = (answer: GateVerdict) => [{ id: 'quorum', title: 'A majority is left', check: async () => answer }];
    const { failed } = await run([step('wipe', [], { once: true, gates: gates(stop(refused(undefined))) })]);
    expect([failed[0]?.fault.code, journal.pastOf('wipe').uncertain, applied]).toEqual(['test/refused', false, []]);
    await run([step('wipe', [], { once: true, gates: gates(pass) })]);
    expect(applied).toEqual(['wipe']);
  });

  it('waits for an unreadable gate until the step times out, and frees its slot meanwhile', async () => {
    const { step, run } = await setUp();
    const turn = { of: 'install', limit: 1 };
    const silent = { id: 'quorum', title: 'A majority is left', check: () => Promise.reject(busy(undefined)) };
    const result = await run([step('a', [], { turn, gates: [silent] }), step('b', [], { turn })]);
    expect([result.done, result.failed[0]?.fault.code]).toEqual([['b'], 'core/step-timeout']);
    expect(result.failed[0]?.fault.message).toContain('the machine is busy');
  });

  it('journals overrides before the start that they apply to', async () => {
    const { step, run, journal } = await setUp();
    const overridden = [{ check: 'memory', says: '2 GiB', reason: 'a test rack' }];
    const gate = { id: 'checks', title: 'It is fit', check: async () => ({ kind: 'pass', overridden }) as const };
    await run([step('a', [], { machine: 'node-1', gates: [gate] })]);
    expect(journal.entries.map(({ record }) => record)).toEqual([
      { type: 'check.overridden', machine: 'node-1', ...overridden[0] },
      { type: 'step.started', step: 'a' },
      { type: 'step.confirmed', step: 'a' },
    ]);
  });

  it('starts nothing if the run is interrupted while a gate is evaluated', async () => {
    const { step, run, pause, applied, journal } = await setUp();
    const leave = async () => (pause.abort(), pass);
    const result = await run([step('a', [], { gates: [{ id: 'slow', title: 'A slow gate', check: leave }] })]);
    expect([result.interrupted, applied, journal.entries]).toEqual([true, [], []]);
  });

  it('starts nothing new on pause and waits for the step in flight', async () => {
    const { step, run, pause, world, clock, applied, journal } = await setUp();
    const result = await run([
      step('slow', [], {
        apply: async () => {
          applied.push('slow');
          pause.abort();
        },
        check: async () =>
          clock.monotonic() >= 5000 ? done : applied.length > 0 ? blocked('installing') : todo('blank'),
      }),
      step('waiting', [], { check: async () => (world.has('never') ? done : blocked('nobody there')) }),
      step('next', ['slow']),
    ]);
    expect(result).toMatchObject({ done: ['slow'], interrupted: true, failed: [], held: [] });
    expect(applied).toEqual(['slow']);
    expect(journal.pastOf('slow')).toEqual({ uncertain: false, confirmed: true });
  });

  it('does not reapply a repeatable step on pause', async () => {
    const { step, run, pause, applied, clock } = await setUp();
    const result = await run([
      step('again', [], {
        timeout: minutes(1),
        check: async () => (clock.monotonic() >= 5000 ? done : todo('not yet')),
        apply: async () => {
          applied.push('again');
          pause.abort();
        },
      }),
    ]);
    expect([result.done, applied]).toEqual([['again'], ['again']]);
  });

  it('does not retry a failed apply on pause', async () => {
    const { step, run, pause } = await setUp();
    let tries = 0;
    const result = await run([
      step('failing', [], {
        apply: async () => {
          tries++;
          pause.abort();
          throw busy(undefined);
        },
      }),
    ]);
    expect([result.interrupted, result.failed, tries]).toEqual([true, [], 1]);
  });

  it('returns immediately on stop and leaves the step uncertain in the journal', async () => {
    const { step, run, stop, journal, clock } = await setUp();
    const result = await run([
      step('slow', [], {
        check: async () => (journal.pastOf('slow').uncertain ? blocked('installing') : todo('blank')),
        apply: async (_found, signal) => {
          stop.abort();
          expect(signal.aborted).toBe(true);
        },
      }),
    ]);
    expect(result).toMatchObject({ done: [], interrupted: true });
    expect(clock.monotonic()).toBe(0);
    expect(journal.pastOf('slow').uncertain).toBe(true);
  });

  it('stops everything if the journal cannot be written', async () => {
    const { step, run, files, applied } = await setUp();
    files.appendDurably = async () => {
      throw new Error('no space left on device');
    };
    await expect(run([step('a'), step('b', ['a']), step('c')])).rejects.toMatchObject({ code: 'core/unexpected' });
    expect(applied).toEqual([]);
  });

  it('rejects a plan in which a step depends on an unknown step', async () => {
    const { step, run } = await setUp();
    await expect(run([step('a', ['nowhere'])])).rejects.toMatchObject({ code: 'core/plan-impossible' });
  });
});
