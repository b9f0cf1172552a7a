import { describe, expect, it } from 'vitest';
import { linstorAnswer } from '../../test/recorded/recorded-storage.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import { readStorage } from './read-storage.ts';

const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'linstor-controller', namespace: 'storage' } };

const clusterWith = (services: readonly object[], answers: Readonly<Record<string, unknown>>) =>
  ({
    list: async () => services,
    getFromService: async ({ namespace, path }: { namespace: string; path: string }) => answers[`${namespace}${path}`],
  }) as unknown as KubeClient;

const answers = {
  'storage/v1/nodes': linstorAnswer('nodes-one-offline'),
  'storage/v1/view/storage-pools': linstorAnswer('view-storage-pools'),
  'storage/v1/view/resources': linstorAnswer('view-resources-disconnected'),
};

describe('readStorage', () => {
  it('reads the peer states that each node reports and omits unreported ones', async () => {
    const reading = await readStorage(clusterWith([service], answers));
    expect(reading?.nodes[1]).toEqual({ name: 'n2', connection: 'ONLINE', flags: ['DELETE'] });
    expect(reading?.pools).toHaveLength(3);
    expect(reading?.pools[0]).toMatchObject({ name: 'data', node: 'n1', freeBytes: 2_084_864 * 1024 });
    expect(reading?.replicas.map(({ connections }) => connections)).toEqual([
      { n2: 'Connected', n3: 'Connected' },
      { n1: 'Connecting', n3: 'Connected' },
      {},
    ]);
    expect(reading?.replicas[0]).toMatchObject({ minors: [1000], volumes: [{ replication: { n3: 'Established' } }] });
    expect(reading?.replicas[2]).toMatchObject({ isDiskless: true, volumes: [{ number: 0, replication: {} }] });
  });

  it('distinguishes a missing LINSTOR from an unexpected response', async () => {
    expect(await readStorage(clusterWith([], {}))).toBeUndefined();
    const odd = clusterWith([service], { ...answers, 'storage/v1/nodes': [{ ret_code: -1 }] });
    await expect(readStorage(odd)).rejects.toMatchObject({ code: 'kube/linstor-unreadable', kind: 'environment' });
  });
});
