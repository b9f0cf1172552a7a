import { defaultPool } from '../../../core/rack-spec/keys/storage.ts';
import { forPool } from '../../../core/rack-spec/pools-of.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import type { PlatformFacts, PoolFacts } from '../platform-facts.ts';
import { storageClass } from '../storage/storage-class.ts';

const driver = 'linstor.csi.linbit.com';

/**
 * Two StorageClasses per pool. `replicated` asks for no more replicas than there are nodes with the pool, or volumes
 * would stay Pending. It exists even with one node, because other components refer to it. `local` is for workloads that
 * replicate their own data. A volume without quorum suspends I/O rather than returning errors or stale data.
 */
export const storageClasses = ({
  storageNodes,
  pools,
  copies,
}: Pick<PlatformFacts, 'storageNodes' | 'pools' | 'copies'>): readonly KubeObject[] => [
  ...[
    pools.find(({ name }) => name === defaultPool) ?? { name: defaultPool, nodes: storageNodes, zones: 0 },
    ...pools.filter(({ name }) => name !== defaultPool),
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
    // LINSTOR never violates this rule, and the tie-breaker of two replicas needs a third failure domain.
    ...(zones >= Math.max(copies, 3) && { [`${driver}/replicasOnDifferent`]: 'topology.kubernetes.io/zone' }),
    ...property('Resource/on-no-quorum', 'suspend-io'),
    ...property('Resource/on-no-data-accessible', 'suspend-io'),
    ...property('Resource/on-suspended-primary-outdated', 'force-secondary'),
    ...property('Net/rr-conflict', 'retry-connect'),
  };
  return [
    storageClass(
      { name: forPool('replicated', name), driver, isDefault: name === defaultPool },
      nodes > 1 ? onSeveral : onOneNode,
      'Immediate',
    ),
    storageClass({ name: forPool('local', name), driver }, onOneNode, 'WaitForFirstConsumer'),
  ];
}

const property = (name: string, value: string) => ({ [`property.${driver}/DrbdOptions/${name}`]: value });
