import { describe, expect, it } from 'vitest';
import type { KubeClient, KubeObject } from '../../../cluster/index.ts';
import { inMaintenance } from '../../../core/machines/in-maintenance.fixture.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import { localVolume } from '../../../test/fakes/local-volume.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { linstorAnswer } from '../../../test/recorded/recorded-storage.ts';
import { drbdGate } from './drbd-gate.ts';

const disk = { path: '', sizeBytes: 0n, rotational: false, readOnly: false, signatures: [] };
const machineWith = (...devices: string[]): TalosObservation => ({
  ...inMaintenance,
  mode: 'configured',
  address: '10.0.0.1',
  links: [],
  disks: devices.map((name) => ({ ...disk, name })),
});

const healthy = 'view-resources-2-plus-tiebreaker';
const service = { metadata: { name: 'linstor-controller', namespace: 'storage' } };

/** Evaluates the gate for n1. `resources` holds LINSTOR's answer for each poll; without it there is no LINSTOR. */
async function evaluate(
  resources: readonly unknown[],
  {
    devices = ['drbd1000'],
    local = [],
    offlineBecause,
  }: { devices?: readonly string[]; local?: readonly KubeObject[]; offlineBecause?: string } = {},
) {
  const clock = new VirtualClock();
  let polls = 0;
  const client = {
    list: async (_version: string, kind: string) =>
      kind === 'Service' ? resources.slice(0, 1).map(() => service) : local,
    async getFromService({ path }: { path: string }) {
      if (path === '/v1/nodes') return linstorAnswer('nodes-online');
      if (path === '/v1/view/storage-pools') return linstorAnswer('view-storage-pools');
      return resources[Math.min(polls++, resources.length - 1)];
    },
  } as unknown as KubeClient;
  const gate = drbdGate({ name: 'n1', kube: (use) => use(client), clock, offlineBecause });
  const answer = await gate.check({ observation: machineWith(...devices) }, new AbortController().signal);
  return { answer, polls, seconds: clock.monotonic() / 1000 };
}

const only = (...nodes: string[]) =>
  (linstorAnswer(healthy) as { node_name: string }[]).filter(({ node_name }) => nodes.includes(node_name));

describe('drbdGate', () => {
  it('passes after LINSTOR has shown healthy replicas on other nodes for 25 s', async () => {
    expect(await evaluate([linstorAnswer(healthy)])).toEqual({ answer: { kind: 'pass' }, polls: 6, seconds: 25 });
  });

  it('waits as soon as one poll shows a problem', async () => {
    const { answer, polls } = await evaluate([linstorAnswer(healthy), linstorAnswer('view-resources-disconnected')]);
    expect(answer).toEqual({
      kind: 'wait',
      reason: mentioning('vol1', 'n1', 'n2'),
    });
    expect(polls).toBe(2);
  });

  it('stops for a DRBD device that LINSTOR does not know, even if LINSTOR lists no resources', async () => {
    const fault = { code: 'agent/drbd-in-use', message: expect.stringContaining('drbd1001') as string };
    expect((await evaluate([linstorAnswer(healthy)], { devices: ['drbd1000', 'drbd1001'] })).answer).toMatchObject({
      fault,
    });
    expect((await evaluate([[]])).answer).toMatchObject({ kind: 'stop', fault: { code: 'agent/drbd-in-use' } });
  });

  it('requires a reason for a volume whose only replica is on the node', async () => {
    const alone = only('n1');
    expect((await evaluate([alone])).answer).toMatchObject({ kind: 'stop', fault: { code: 'agent/volumes-offline' } });
    expect((await evaluate([alone], { offlineBecause: 'a scratch volume' })).answer).toEqual({
      kind: 'pass',
      overridden: [{ check: 'drbd', says: mentioning('vol1'), reason: 'a scratch volume' }],
    });
  });

  it('requires a reason for volumes in a local pool', async () => {
    const given = { devices: [], local: [localVolume('orders', 'n1'), localVolume('photos', 'n2')] };
    expect((await evaluate([], given)).answer).toMatchObject({
      kind: 'stop',
      fault: { code: 'agent/volumes-offline' },
    });
    expect((await evaluate([], { ...given, offlineBecause: 'Postgres copies it' })).answer).toEqual({
      kind: 'pass',
      overridden: [{ check: 'drbd', says: mentioning('shop/orders'), reason: 'Postgres copies it' }],
    });
  });

  it('stops for any machine with DRBD devices when there is no LINSTOR', async () => {
    expect((await evaluate([])).answer).toMatchObject({ kind: 'stop', fault: { code: 'agent/drbd-in-use' } });
    expect((await evaluate([], { devices: [] })).answer).toEqual({ kind: 'pass' });
  });
});
