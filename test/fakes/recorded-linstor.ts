import { isDeepStrictEqual } from 'node:util';
import type { KubeClient } from '../../cluster/index.ts';
import { linstorExchange } from '../../simulator/recordings/linstor-exchange.ts';
import { linstorAnswer } from '../recorded/recorded-storage.ts';

/** Recorded LINSTOR responses for each state of a disk of n1: to listing it, and to creating a pool on it. */
const disks = {
  free: { listed: 'physical-storage-free', created: 'physical-create-n1' },
  pool: { listed: 'physical-storage-old-lvm', created: 'physical-create-again' },
  'old-lvm': { listed: 'physical-storage-old-lvm', created: 'physical-create-on-used-disk' },
  ext4: { listed: 'physical-storage-ext4', created: 'physical-create-on-ext4' },
} as const;

/** A cluster whose LINSTOR replays recorded responses for node n1, and accepts only the recorded requests. */
export class RecordedLinstor {
  disk: keyof typeof disks;
  nodes = 'nodes-online';
  /** The number of requests to create a pool. */
  orders = 0;

  constructor(disk: keyof typeof disks = 'free') {
    this.disk = disk;
  }

  readonly client = {
    list: async () => [{ metadata: { name: 'linstor-controller', namespace: 'storage' } }],
    getFromService: async ({ path }: { path: string }) => {
      if (path === '/v1/nodes') return linstorAnswer(this.nodes);
      if (path === '/v1/physical-storage/n1') return linstorAnswer(disks[this.disk].listed);
      if (path === '/v1/view/resources') return [];
      if (path !== '/v1/view/storage-pools') throw new Error(`no recording of ${path}`);
      const pools = linstorAnswer('view-storage-pools') as { node_name: string; storage_pool_name: string }[];
      return pools.filter((pool) => pool.node_name !== 'n1' || this.disk === 'pool');
    },
    sendToService: async ({ path }: { path: string }, { body }: { body: object }) => {
      const { request, status = 200, answer } = linstorExchange(disks[this.disk].created);
      if (path !== '/v1/physical-storage/n1' || !isDeepStrictEqual(body, request))
        throw new Error(`no recording of ${path} with ${JSON.stringify(body)}`);
      this.orders++;
      if (status < 300) this.disk = 'pool';
      return { isAccepted: status < 300, answer };
    },
  } as unknown as KubeClient;
}
