import { expect, it } from 'vitest';
import type { KubeClient, KubeObject } from '../../../cluster/index.ts';
import { pass } from '../../../core/plan/gate.ts';
import type { DiskId } from '../../../rack/machines/matching/resolve-disk.ts';
import { applyStep } from '../../../test/fakes/apply-step.ts';
import { localVolume } from '../../../test/fakes/local-volume.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { StorageRack } from '../../../test/fakes/storage-rack.ts';
import { linstorAnswer } from '../../../test/recorded/recorded-storage.ts';
import { replicasGate } from './replicas-gate.ts';
import { type ResetDeps, resetPlan } from './reset-plan.ts';

const inSync = linstorAnswer('view-resources-2-plus-tiebreaker') as readonly object[];
const usual = {
  ...{
    nodes: linstorAnswer('nodes-online'),
    resources: inSync as unknown,
    isKubeReachable: true,
    local: [] as KubeObject[],
    otherSignatures: [] as string[],
  },
  ...{ devices: ['drbd1000'], signatures: ['gpt'], pool: 'data', offlineBecause: undefined as string | undefined },
};

function planFor(given: Partial<typeof usual>) {
  const { nodes, resources, local, isKubeReachable, devices, signatures, pool, offlineBecause } = {
    ...usual,
    ...given,
  };
  const { spec, client, clock } = new StorageRack({ pools: [{ name: pool, disks: { model: 'a' } }] });
  const answers: Record<string, unknown> = { '/v1/nodes': nodes, '/v1/view/resources': resources };
  const list: KubeClient['list'] = async (version, kind) =>
    kind === 'PersistentVolume' ? local : client.list(version, kind);
  const kube = <T>(use: (client: KubeClient) => T) =>
    use({ ...client, list, getFromService: async ({ path }) => answers[path] ?? linstorAnswer('view-storage-pools') });
  const others = (given.otherSignatures ?? []).map((signature) => ({
    id: 'serial sdb' as DiskId,
    disk: { name: 'sdb', serial: 'sdb', signatures: [signature] },
  }));
  const disks = [
    ...['sda', ...devices].map((name) => ({ name, serial: name, signatures })),
    ...others.map(({ disk }) => disk),
  ];
  const find = async () => ({ mode: 'configured', bootMark: 'b1', systemDisk: 'sda', disks }) as never;
  const entry = spec.machines[0]!;
  return resetPlan({
    ...{ entry, spec, etcd: {}, isRunning: true, kube: isKubeReachable ? kube : undefined },
    claim: { step: { id: 'claim' }, gate: { check: async () => pass } },
    copies: replicasGate(entry, { find, kube, clock, otherDisks: others.map(({ id }) => id) }, { offlineBecause }),
    machine: {
      find,
      approved: 'serial sda',
      approvedOthers: others.map(({ id }) => id),
      readOthers: async () => others,
      forget: async () => {},
      reset: () => Promise.reject(new Error('is wiped')),
    },
  } as unknown as ResetDeps);
}

const alone = { resources: inSync.slice(0, 1) };
const allowed = { ...alone, offlineBecause: 'scratch' };
const inLocalPool = { resources: [], devices: [], local: [localVolume('orders', 'n1')] };
const evacuated = [{ name: 'n1', connection_status: 'ONLINE', flags: ['EVACUATE'] }];
const wiped = { message: 'is wiped' };
const atRisk = { code: 'agent/only-copy-on-system-disk' };

it.each<[string, object, Partial<typeof usual>]>([
  ['whose replicas are UpToDate elsewhere', wiped, {}],
  ['that was evacuated', wiped, { nodes: evacuated, resources: [], devices: [] }],
  [
    'with a disconnected peer',
    { message: mentioning('vol1', 'n1', 'n2') },
    { resources: linstorAnswer('view-resources-disconnected') },
  ],
  ['with a device that LINSTOR does not list', { code: 'agent/drbd-in-use' }, { resources: [] }],
  [
    'whose LINSTOR lists nothing yet',
    { message: mentioning('n1', 'LINSTOR') },
    { nodes: [], resources: [], devices: [] },
  ],
  ['with DRBD and without Kubernetes', { code: 'installer/drbd-in-use' }, { isKubeReachable: false }],
  ['with a local volume', { code: 'agent/volumes-offline' }, { ...alone, devices: [] }],
  ['with an only replica on a data disk, given --offline-volumes', wiped, allowed],
  ['with an only replica, and LVM on its system disk', atRisk, { ...allowed, signatures: ['lvm2-pv on sda7'] }],
  [
    'with an only replica, and LVM beside EPHEMERAL on another disk',
    atRisk,
    { ...allowed, otherSignatures: ['lvm2-pv on sdb2'] },
  ],
  ['with an only replica in an unmanaged pool', atRisk, { ...allowed, pool: 'other' }],
  ['with a volume in a local pool', { code: 'agent/volumes-offline', message: mentioning('shop/orders') }, inLocalPool],
  ['with a volume in a local pool, given --offline-volumes', wiped, { ...inLocalPool, offlineBecause: 'scratch' }],
  [
    'with a local pool that may be on its system disk',
    atRisk,
    { ...inLocalPool, offlineBecause: 'scratch', signatures: ['zfs on sda7'] },
  ],
])('the reset of a machine %s ends with %o', async (_what, end, given) => {
  await expect(applyStep(planFor(given).find(({ id }) => id === 'reset/n1')!)).rejects.toMatchObject(end);
});

it('evaluates the gate before the cordon and the etcd removal too', () => {
  const gatedSteps = planFor({}).filter(({ gates = [] }) => gates.some(({ id }) => id === 'drbd'));
  expect(gatedSteps.map(({ id }) => id)).toEqual(['cordon/n1', 'leave-etcd/n1', 'reset/n1']);
});
