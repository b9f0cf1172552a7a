import { describe, expect, it } from 'vitest';
import { Fault } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import { minutes, seconds } from '../../../core/values/millis.ts';
import { healthySpec, observationOf } from '../../../installer/preflight/testing/healthy-rack.ts';
import { matchesEntry } from '../../../rack/machines/matching/resolve-machines.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { confirmUnreachable } from './confirm-unreachable.ts';

const [entry] = healthySpec.machines;
const { signal } = new AbortController();
const never = { uncertain: false, confirmed: false };
const fault = (code: string) =>
  new Fault({ code, kind: 'environment', exitCode: 1, title: code, state: '', remedy: '', places: [] });

const nodeOf = (name: string, address: string, ready: string) => ({
  metadata: { name },
  status: { conditions: [{ type: 'Ready', status: ready }], addresses: [{ type: 'InternalIP', address }] },
});

function listening(
  first: TalosObservation | string,
  ready: 'True' | 'False' | 'Unknown' | 'none' | 'no answer' = 'Unknown',
  node = 'cp-1',
  isKubernetesDown = true,
) {
  const clock = new VirtualClock();
  const world = { answer: first, ready };
  const queried = new Set<string>();
  const step = confirmUnreachable({
    name: 'cp-1',
    isIt: (identity) => matchesEntry(entry!, identity),
    addresses: () => ['10.0.0.11', '10.0.0.101'],
    inspect: async (address) => {
      queried.add(address);
      if (typeof world.answer === 'string') throw fault(world.answer);
      return world.answer;
    },
    kube: (use) => {
      if (world.ready === 'no answer') return Promise.reject(fault('cluster/unreachable'));
      const nodes = [
        nodeOf('cp-9', '10.0.0.19', 'True'),
        ...(world.ready === 'none' ? [] : [nodeOf(node, '10.0.0.101', world.ready)]),
      ];
      return use({
        get: async (_version: string, _kind: string, name: string) =>
          nodes.find(({ metadata }) => metadata.name === name),
        list: async () => nodes,
      } as never);
    },
    isKubernetesDown,
    clock,
  });
  return { world, clock, asked: queried, check: () => step.check(never, signal) };
}

describe('confirmUnreachable', () => {
  it.each(['Unknown', 'none'] as const)(
    'is done after one minute unreachable, with Ready=%s in Kubernetes',
    async (ready) => {
      const { check, clock, asked: queried } = listening('talos/unreachable', ready);
      expect(await check()).toMatchObject({ kind: 'blocked' });
      await clock.sleep(seconds(59));
      expect(await check()).toMatchObject({ kind: 'blocked' });
      await clock.sleep(seconds(1));
      expect(await check()).toEqual({ kind: 'done' });
      expect([...queried]).toEqual(['10.0.0.11', '10.0.0.101']);
    },
  );

  it('waits three minutes if Kubernetes is unreachable too, and one minute once it responds', async () => {
    const { check, clock } = listening('talos/unreachable', 'no answer');
    await check();
    await clock.sleep(minutes(2));
    expect(await check()).toMatchObject({ reason: mentioning('Kubernetes API', 3) });
    await clock.sleep(minutes(1));
    expect(await check()).toEqual({ kind: 'done' });
    const back = listening('talos/unreachable', 'no answer');
    await back.check();
    await back.clock.sleep(minutes(2));
    back.world.ready = 'Unknown';
    expect(await back.check()).toEqual({ kind: 'done' });
  });

  it('never ends on timeouts alone unless Kubernetes is known to be down', async () => {
    const { check, clock, world } = listening('talos/unreachable', 'no answer', 'cp-1', false);
    await check();
    await clock.sleep(minutes(9));
    expect(await check()).toMatchObject({ kind: 'blocked' });
    world.ready = 'Unknown';
    await check();
    await clock.sleep(minutes(1));
    expect(await check()).toEqual({ kind: 'done' });
  });

  it('refuses immediately if Talos responds in any mode', async () => {
    for (const mode of ['configured', 'maintenance'] as const) {
      const { check } = listening(observationOf(1, { mode, stage: 'running' }));
      await expect(check()).rejects.toMatchObject({ code: 'installer/not-silent', exitCode: 3 });
    }
  });

  it('ignores a different machine at the same address', async () => {
    const { check, clock } = listening(observationOf(2));
    await check();
    await clock.sleep(minutes(1));
    expect(await check()).toEqual({ kind: 'done' });
  });

  it.each([
    ['its kubelet reports Ready', 'talos/unreachable', 'True'],
    ['its kubelet reports NotReady', 'talos/unreachable', 'False'],
    ['a host with a foreign certificate responds', 'talos/foreign-certificate', 'Unknown'],
  ] as const)('waits while %s, and refuses if that persists', async (_what, answer, ready) => {
    const { check, clock } = listening(answer, ready);
    expect(await check()).toMatchObject({ kind: 'blocked' });
    await clock.sleep(minutes(3));
    await expect(check()).rejects.toMatchObject({ code: 'installer/not-silent' });
  });

  it('finds the kubelet by address when the node has another name', async () => {
    const { check, world, clock } = listening('talos/unreachable', 'True', 'host-17');
    expect(await check()).toEqual({
      kind: 'blocked',
      reason: mentioning('host-17'),
    });
    world.ready = 'Unknown';
    await check();
    await clock.sleep(minutes(1));
    expect(await check()).toEqual({ kind: 'done' });
  });

  it('restarts the minute after a sign of life', async () => {
    const { check, clock, world } = listening('talos/unreachable');
    await check();
    await clock.sleep(seconds(50));
    world.ready = 'True';
    await check();
    world.ready = 'Unknown';
    await clock.sleep(seconds(50));
    expect(await check()).toMatchObject({ kind: 'blocked' });
  });
});
