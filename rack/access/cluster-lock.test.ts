import { describe, expect, it } from 'vitest';
import type { KubeClient } from '../../cluster/index.ts';
import type { Clock } from '../../core/ports.ts';
import { seconds } from '../../core/values/millis.ts';
import { KubeStore } from '../../simulator/kubernetes/objects/kube-store.ts';
import { applyStep } from '../../test/fakes/apply-step.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { clusterLock } from './cluster-lock.ts';

const never = { uncertain: false, confirmed: false };
const { signal } = new AbortController();
const forever = new Promise<void>(() => undefined);

/** Hosts that share only a cluster. */
function setUp() {
  const clock = new VirtualClock();
  const store = new KubeStore({ clock });
  const client: Partial<KubeClient> = {
    get: async (apiVersion, kind, name, namespace) => store.find(apiVersion, kind, name, namespace),
    apply: async (object) => store.apply(store.kind(object.apiVersion, object.kind), object, { manager: 'rackwright' }),
  };
  const claimOf = (own: string, its: Clock = clock, more: Partial<Parameters<typeof clusterLock>[0]> = {}) =>
    clusterLock({ kube: (use) => use(client as KubeClient), clock: its, own, ...more });
  return { clock, claimOf, one: claimOf('one'), other: claimOf('other') };
}

describe('cluster lock', () => {
  it('is refused to a second host while the first holds it, and is free afterwards', async () => {
    const { clock, one, other } = setUp();
    await applyStep(one.step);
    expect(await one.step.check(never, signal)).toEqual({ kind: 'done' });
    expect(await other.step.check(never, signal)).toMatchObject({ kind: 'blocked' });
    await clock.sleep(seconds(25));
    await expect(other.step.check(never, signal)).rejects.toMatchObject({
      code: 'rack/cluster-claimed',
      exitCode: 5,
      message: mentioning('one'),
    });
    expect(await other.gate.check(undefined, signal)).toMatchObject({ kind: 'wait' });
    await one.release();
    await applyStep(other.step);
    expect(await other.gate.check(undefined, signal)).toEqual({ kind: 'pass' });
    await other.release();
  });

  it('is taken over immediately, with a warning, only from an exited process on the same host', async () => {
    const { clock, claimOf } = setUp();
    const ended = new Set<string>();
    const reported: string[] = [];
    const on = (name: string) => ({
      processes: { own: async () => name, hasEnded: async (other: string) => ended.has(other) },
      warn: (reason: string) => reported.push(reason),
    });
    const dead = claimOf('the dead one', clock, on('dead'));
    await applyStep(dead.step);
    const next = claimOf('the next one', clock, on('next'));
    expect(await next.step.check(never, signal)).toMatchObject({ kind: 'blocked' });
    ended.add('dead');
    await applyStep(next.step);
    expect(reported).toEqual([mentioning('the dead one')]);
    expect(await dead.gate.check(undefined, signal)).toMatchObject({ kind: 'stop' });
    // Otherwise it renews forever, because the fake clock never waits.
    await Promise.all([dead.release(), next.release()]);
  });

  it('goes to exactly one of two concurrent requests', async () => {
    const { one, other } = setUp();
    await applyStep(one.step);
    await one.release();
    const [first, second] = [await one.step.check(never, signal), await other.step.check(never, signal)];
    if (first.kind !== 'todo' || second.kind !== 'todo') throw new Error('nobody has it');
    await other.step.apply?.(second.found, signal);
    await expect(Promise.resolve(one.step.apply?.(first.found, signal))).rejects.toThrow('has been modified');
    await other.release();
  });

  it('is taken over after it expires, and then stops a previous holder that was only suspended', async () => {
    const { clock, claimOf, other } = setUp();
    const asleep = claimOf('asleep', {
      now: () => clock.now(),
      monotonic: () => clock.monotonic(),
      sleep: () => forever,
    });
    await applyStep(asleep.step);
    expect(await other.step.check(never, signal)).toMatchObject({ kind: 'blocked' });
    await clock.sleep(seconds(41));
    await applyStep(other.step);
    expect(await asleep.gate.check(undefined, signal)).toMatchObject({
      kind: 'stop',
      fault: { code: 'rack/cluster-claimed', message: mentioning('other') },
    });
    await other.release();
  });
});
