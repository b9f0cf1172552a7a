import { usualPool } from '../../../core/rack-spec/keys/storage.ts';
import { forPool } from '../../../core/rack-spec/pools-of.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import type { PlatformFacts, PoolFacts } from '../platform-facts.ts';
import { storageClass } from '../storage/storage-class.ts';

const driver = 'linstor.csi.linbit.com';

/**
 * Two for each pool. `replicated` has its copies on no more nodes than have disks for it: others would be waited for for ever.
 * Where that is one node it is there too, for others name it.
 * `local` is for what copies its data itself. A volume without a majority of its copies waits: it neither answers nor lies.
 */
export const storageClasses = ({
  storageNodes,
  pools,
  copies,
}: Pick<PlatformFacts, 'storageNodes' | 'pools' | 'copies'>): readonly KubeObject[] => [
  ...[
    pools.find(({ name }) => name === usualPool) ?? { name: usualPool, nodes: storageNodes, zones: 0 },
    ...pools.filter(({ name }) => name !== usualPool),
  ].flatMap((pool) => classesOf(pool, copies)),
  {
    apiVersion: 'snapshot.storage.k8s.io/v1',
    kind: 'VolumeSnapshotClass',
    metadata: { name: 'linstor' },
    driver,
    deletionPolicy: 'Delete',
  },
];

function classesOf(
  { name, nodes, zones }: Pick<PoolFacts, 'name' | 'nodes' | 'zones'>,
  copies: number,
): readonly KubeObject[] {
  const pool = { [`${driver}/storagePool`]: name };
  const onOneNode = { ...pool, [`${driver}/layerList`]: 'storage', [`${driver}/allowRemoteVolumeAccess`]: 'false' };
  const onSeveral = {
    ...pool,
    [`${driver}/layerList`]: 'drbd storage',
    [`${driver}/autoPlace`]: String(Math.min(copies, nodes)),
    [`${driver}/allowRemoteVolumeAccess`]: 'true',
    // LINSTOR makes no volume against this rule, and the tie-breaker of two copies needs a third domain.
    ...(zones >= Math.max(copies, 3) && { [`${driver}/replicasOnDifferent`]: 'topology.kubernetes.io/zone' }),
    ...property('auto-quorum', 'suspend-io'),
    ...property('Resource/on-no-data-accessible', 'suspend-io'),
    ...property('Resource/on-suspended-primary-outdated', 'force-secondary'),
    ...property('Net/rr-conflict', 'retry-connect'),
  };
  return [
    storageClass(
      { name: forPool('replicated', name), driver, isDefault: name === usualPool },
      nodes > 1 ? onSeveral : onOneNode,
      'Immediate',
    ),
    storageClass({ name: forPool('local', name), driver }, onOneNode, 'WaitForFirstConsumer'),
  ];
}

const property = (name: string, value: string) => ({ [`property.${driver}/DrbdOptions/${name}`]: value });
