import { defaultPool } from '../../../core/rack-spec/keys/storage.ts';
import { forPool } from '../../../core/rack-spec/pools-of.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import type { PoolFacts } from '../platform-facts.ts';
import { storageClass } from './storage-class.ts';

/**
 * A StorageClass for a pool without LINSTOR. Once all machines with the pool are known by name, pods are scheduled only
 * to those.
 */
export const localClass = (
  { name, nodes, machines }: PoolFacts,
  driver: string,
  parameters: Readonly<Record<string, string>>,
): KubeObject => ({
  ...storageClass(
    { name: forPool('local', name), driver, isDefault: name === defaultPool },
    parameters,
    'WaitForFirstConsumer',
  ),
  ...(machines.length === nodes && {
    allowedTopologies: [{ matchLabelExpressions: [{ key: 'openebs.io/nodename', values: machines }] }],
  }),
});
