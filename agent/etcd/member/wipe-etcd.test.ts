import { describe, expect, it, vi } from 'vitest';
import { resourceKinds, type TalosClient } from '../../../talos/index.ts';
import { InMemoryRack } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { wipeEtcd } from './wipe-etcd.ts';

const { signal } = new AbortController();
const { machines } = await InMemoryRack.start();
const [cp1, cp2] = ['10.0.0.11', '10.0.0.12'] as const;

function clientOfCp1(volumes: Readonly<Record<string, string>>) {
  const real = machines.client(cp1);
  const reset = vi.fn<TalosClient['reset']>();
  const listed = Object.entries(volumes).map(([id, type]) => ({ id, spec: { type } }));
  const client = {
    reset,
    cosiList: async (...args: Parameters<TalosClient['cosiList']>) =>
      args[0].type === resourceKinds.volumeStatuses.type ? listed : real.cosiList(...args),
  };
  return { client: client as unknown as TalosClient, reset };
}

describe('wipeEtcd', () => {
  it.each([
    ['EPHEMERAL', { EPHEMERAL: 'partition' }],
    ['EPHEMERAL', { EPHEMERAL: 'partition', ETCD: 'directory' }],
    ['ETCD', { EPHEMERAL: 'partition', ETCD: 'partition' }],
  ])('wipes only %s, given volumes %j', async (partition, volumes) => {
    const { client, reset } = clientOfCp1(volumes);
    await wipeEtcd(client, machines.observe(cp1), signal);
    expect(reset.mock.calls).toMatchObject([[{ partitions: [partition], graceful: false }, {}]]);
  });

  it('wipes nothing if the address reaches a different machine than the one inspected', async () => {
    const { client, reset } = clientOfCp1({});
    await expect(wipeEtcd(client, machines.observe(cp2), signal)).rejects.toMatchObject({
      code: 'agent/other-machine-answers',
    });
    expect(reset).not.toHaveBeenCalled();
  });
});
