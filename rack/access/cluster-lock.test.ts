import { describe, expect, it } from 'vitest';
import type { KubeClient } from '../../cluster/index.ts';
import type { Clock } from '../../core/ports.ts';
import { seconds } from '../../core/values/millis.ts';
import { KubeStore } from '../../simulator/kubernetes/objects/kube-store.ts';
import { applyStep } from '../../test/fakes/apply-step.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { clusterClaim } from './cluster-lock.ts';

const never = { uncertain: false, confirmed: false };
const { signal } = new AbortController();
const forever = new Promise<void>(() => undefined);

/** Computers that share nothing but a cluster. */
function site() {
  const clock = new VirtualClock();
  const store = new KubeStore({ clock });
  const client: Partial<KubeClient> = {
    get: async (apiVersion, kind, name, namespace) => store.find(apiVersion, kind, name, namespace),
    apply: async (object) => store.apply(store.kind(object.apiVersion, object.kind), object, { manager: 'rackwright' }),
  };
  const claimOf = (own: string, its: Clock = clock, more: Partial<Parameters<typeof clusterClaim>[0]> = {}) =>
    clusterClaim({ kube: (use) => use(client as KubeClient), clock: its, own, ...more });
  return { clock, claimOf, one: claimOf('one'), other: claimOf('other') };
}

describe('the claim to a cluster', () => {
  it('is refused to the second computer while the first lives, and is free when that has ended', async () => {
    const { clock, one, other } = site();
    await applyStep(one.step);
    expect(await one.step.check(never, signal)).toEqual({ kind: 'done' });
    expect(await other.step.check(never, signal)).toMatchObject({ kind: 'blocked' });
    await clock.sleep(seconds(25));
    await expect(other.step.check(never, signal)).rejects.toMatchObject({
      code: 'rack/cluster-claimed',
      exitCode: 5,
      message: 'one is changing this cluster now',
    });
    expect(await other.gate.check(undefined, signal)).toMatchObject({ kind: 'wait' });
    await one.release();
    await applyStep(other.step);
    expect(await other.gate.check(undefined, signal)).toEqual({ kind: 'pass' });
    await other.release();
  });

  it('is taken over at once, with a word, from a process that has ended on the same computer, and from no other', async () => {
    const { clock, claimOf } = site();
    const ended = new Set<string>();
    const told: string[] = [];
    const on = (name: string) => ({
      processes: { own: async () => name, hasEnded: async (other: string) => ended.has(other) },
      tell: (reason: string) => told.push(reason),
    });
    const dead = claimOf('the dead one', clock, on('dead'));
    await applyStep(dead.step);
    const next = claimOf('the next one', clock, on('next'));
    expect(await next.step.check(never, signal)).toMatchObject({ kind: 'blocked' });
    ended.add('dead');
    await applyStep(next.step);
    expect(told).toEqual([expect.stringMatching(/^the dead one ended without/)]);
    expect(await dead.gate.check(undefined, signal)).toMatchObject({ kind: 'stop' });
    // Else it renews for ever, in a time that takes none.
    await Promise.all([dead.release(), next.release()]);
  });

  it('goes to one of two that ask at the same time', async () => {
    const { one, other } = site();
    await applyStep(one.step);
    await one.release();
    const [first, second] = [await one.step.check(never, signal), await other.step.check(never, signal)];
    if (first.kind !== 'todo' || second.kind !== 'todo') throw new Error('nobody has it');
    await other.step.apply?.(second.found, signal);
    await expect(Promise.resolve(one.step.apply?.(first.found, signal))).rejects.toThrow('has been modified');
    await other.release();
  });

  it('is taken over from a run that was silent for long, and which takes nothing down when it had only slept', async () => {
    const { clock, claimOf, other } = site();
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
      fault: { code: 'rack/cluster-claimed', message: 'other is changing this cluster now' },
    });
    await other.release();
  });
});
