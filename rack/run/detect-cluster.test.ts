import { expect, it } from 'vitest';
import type { TalosObservation } from '../../core/machines/machine.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { installedAs, type Membership } from './detect-cluster.ts';

const mac = '52:54:00:00:00:01';
const [uuid, otherUuid] = ['11111111-2222-3333-4444-555555555555', '99999999-2222-3333-4444-000000000000'];
const unverified = { macs: [mac], isUnverified: true };
const lists = (nodes?: Record<string, string>, etcd?: string[]): Membership => ({
  nodes: nodes && new Map(Object.entries(nodes)),
  etcd,
});

it.each([
  ['a running member is installed', 'worker', 'configured', lists({}), { macs: [mac] }],
  ['an unreachable Node is installed', 'worker', undefined, lists({ m: uuid }), unverified],
  ['a Node that lost its config is installed', 'worker', 'maintenance', lists({ m: uuid }), unverified],
  ['an unreachable worker is installed if Kubernetes is down', 'worker', undefined, lists(), unverified],
  ['a worker without a Node is not installed', 'worker', 'maintenance', lists({}), undefined],
  ['an etcd member without a Node is installed', 'controlplane', undefined, lists({}, ['m']), unverified],
  ['a control plane is installed if etcd is down', 'controlplane', undefined, lists({}), unverified],
  ['a control plane in neither list is not installed', 'controlplane', undefined, lists({}, []), undefined],
  ['a replacement is not the member', 'worker', 'maintenance', lists({ m: otherUuid }), { ...unverified, macs: [] }],
])('%s', (_title, role, mode, membership, expected) => {
  const entry = { name: 'm', role, mac } as MachineSpec;
  const observation = mode === undefined ? undefined : ({ mode, uuid, links: [] } as unknown as TalosObservation);
  expect(installedAs({ entry, observation }, membership)).toEqual(expected);
});
