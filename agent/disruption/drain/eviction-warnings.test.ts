import { expect, it } from 'vitest';
import { evictionWarnings } from './eviction-warnings.ts';
import type { Pod } from './pod.ts';
import type { PodDisruptionBudget } from './pod-disruption-budget.ts';

const pod = (
  name: string,
  owner: string | undefined,
  spec: object = {},
  labels: Readonly<Record<string, string>> = {},
): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    name,
    namespace: 'shop',
    labels,
    ...(owner === undefined ? {} : { ownerReferences: [{ kind: 'ReplicaSet', name: owner, uid: owner }] }),
  },
  spec: { nodeName: 'w-1', ...spec },
});
const claim = (claimName: string) => ({ volumes: [{ persistentVolumeClaim: { claimName } }] });

it('lists the pods that a drain disrupts, most severe first, and omits the others', () => {
  const pods = [
    pod('web-1', 'web'),
    pod('web-2', 'web', { nodeName: 'w-2' }),
    pod('shell', undefined),
    pod('disk-1', 'disk', claim('data')),
    pod('disk-2', 'disk', { nodeName: 'w-2' }),
    pod('db-1', 'db', {}, { app: 'db' }),
    pod('db-2', 'db', { nodeName: 'w-2' }, { app: 'db' }),
    pod('operator-1', 'operator', { tolerations: [{ operator: 'Exists' }] }),
    pod('operator-2', 'operator', { nodeName: 'w-2' }),
    pod('mail', 'mail'),
    pod('cache-1', 'cache', { volumes: [{ emptyDir: {} }] }),
    pod('cache-2', 'cache', { nodeName: 'w-2' }),
  ];
  const budgets = [
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'db', namespace: 'shop' },
      spec: { selector: { matchExpressions: [{ key: 'app', operator: 'In', values: ['db'] }] } },
      status: { disruptionsAllowed: 0 },
    } satisfies PodDisruptionBudget,
  ];
  const volumes = [
    {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: 'pv' },
      spec: { local: {}, claimRef: { namespace: 'shop', name: 'data' } },
    },
  ];
  const warnings = evictionWarnings({ pods, budgets, volumes }, ['w-1']);
  expect(warnings.map((line) => line.replace(/^.*: /, ''))).toEqual([
    'shop/shell.',
    'shop/disk-1.',
    'shop/db-1.',
    'shop/operator-1.',
    'shop/mail.',
    'shop/cache-1.',
  ]);
  expect(evictionWarnings({ pods, budgets, volumes }, ['w-3'])).toEqual([]);
});
