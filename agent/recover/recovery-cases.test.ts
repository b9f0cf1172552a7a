import { readFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import type { NodeFacts } from '../status/cluster-facts.ts';
import {
  flux,
  healthyCluster,
  leaderless,
  machines,
  members,
  memberView,
  memory,
  nodes,
  noResponse,
  off,
  running,
} from '../status/testing/healthy-cluster.ts';
import type { RecoveryFacts } from './recovery-case.ts';
import { findCases, recoveryKinds } from './recovery-cases.ts';

const without3 = [1, 2].map((id) => ({ etcd: { ...memberView(id), members: members.slice(0, 2) } }));
const removed = { name: 'cp-3', macs: ['3c:ec:ef:00:00:03'], at: '2026-12-17T03:00:00.000Z', isReplaced: false };

const withUnreachableWorker = machines().map((one) => (one.role === 'worker' ? { ...one, talos: noResponse } : one));
const dead = (more: Partial<NodeFacts>) => ({
  machines: withUnreachableWorker,
  kubernetes: {
    nodes: nodes.map((node) => (node.name === 'node-1' ? { ...node, problem: 'node-1 is not Ready', ...more } : node)),
    flux,
  },
});

const refusing = {
  talos: { failure: 'refusal', silence: 'its certificate is not good yet', isCertificateError: true },
  etcd: noResponse,
} as const;
const timeless = {
  talos: { ...running, stage: 'booting', unmetConditions: ['time: time is not synced'] },
  etcd: noResponse,
};

const cases: readonly (readonly [string, Partial<RecoveryFacts>, readonly string[]])[] = [
  ['the cluster is healthy', {}, []],
  ['a control plane is unreachable', { machines: machines({}, off) }, ['control-plane-dead cp-2']],
  ['two of three are unreachable', { machines: machines({ etcd: leaderless(1) }, off, off) }, ['quorum-lost']],
  [
    'two of three are unreachable, and one of them is only powered off',
    {
      machines: machines({ etcd: leaderless(1) }, off, off),
      switches: new Map([
        ['cp-2', 'on'],
        ['cp-3', 'off'],
      ]),
    },
    ['control-planes-off', 'quorum-lost'],
  ],
  [
    'one is powered off, and etcd has quorum without it',
    { machines: machines({}, off), switches: new Map([['cp-2', 'off']]) },
    ['control-plane-dead cp-2'],
  ],
  [
    'one that was just powered on is still unreachable',
    { machines: machines({}, off), switches: new Map([['cp-2', 'starting']]) },
    ['control-planes-off', 'control-plane-dead cp-2'],
  ],
  [
    'etcd is full',
    { machines: machines({ etcd: { ...memberView(1), errors: ['memberID:1 alarm:NOSPACE '] } }) },
    ['etcd-full'],
  ],
  [
    'all members report one as corrupt',
    {
      machines: machines(
        ...[1, 2, 3].map((id) => ({ etcd: { ...memberView(id), errors: ['memberID:2 alarm:CORRUPT '] } })),
      ),
    },
    ['etcd-corrupt cp-2'],
  ],
  [
    'two reject the client certificate, which takes priority over a restore',
    { machines: machines({ etcd: leaderless(1) }, refusing, refusing) },
    ['keys-refused cp-2', 'quorum-lost'],
  ],
  [
    'two wait for time sync, which takes priority over a restore',
    { machines: machines({ etcd: leaderless(1) }, timeless, timeless) },
    ['clock-wrong cp-2', 'quorum-lost'],
  ],
  [
    'a machine has lost its config',
    { machines: machines({}, { talos: { ...running, stage: 'maintenance' }, etcd: noResponse }) },
    ['config-lost cp-2'],
  ],
  [
    'no machine is reachable',
    { machines: machines().map((one) => ({ ...one, ...off })), kubernetes: noResponse },
    ['rack-silent', 'quorum-lost'],
  ],
  ['a control plane has left etcd', { machines: machines(...without3, { etcd: noResponse }) }, ['etcd-left cp-3']],
  [
    'a leader election is in progress',
    { machines: machines(...[1, 2, 3].map((id) => ({ etcd: leaderless(id) }))) },
    ['etcd-cut-off cp-1'],
  ],
  [
    'etcd is full and corrupt',
    {
      machines: machines({
        etcd: { ...memberView(1), errors: ['memberID:1 alarm:NOSPACE ', 'memberID:2 alarm:CORRUPT '] },
      }),
    },
    ['etcd-corrupt cp-2'],
  ],
  ['one member is partitioned', { machines: machines({}, { etcd: leaderless(2) }) }, ['etcd-cut-off cp-2']],
  ['etcd does not start on one member', { machines: machines({}, { etcd: noResponse }) }, ['etcd-member-stuck cp-2']],
  [
    'a learner never started',
    {
      machines: machines({
        etcd: { ...memberView(1), members: [...members, { id: 4n, hostname: '', isLearner: true }] },
      }),
    },
    ['etcd-member-stuck'],
  ],
  [
    'etcd cannot tell which member is corrupt',
    { machines: machines({ etcd: { ...memberView(1), errors: ['alarm:CORRUPT '] } }) },
    ['etcd-corrupt'],
  ],
  [
    'two members are reported corrupt',
    { machines: machines({ etcd: { ...memberView(1), errors: [2, 3].map((id) => `memberID:${id} alarm:CORRUPT `) } }) },
    ['etcd-corrupt'],
  ],
  [
    'a restore has bootstrapped a machine, whose data is new',
    { machines: machines({ etcd: noResponse }, off, off), restore: 'bootstrap-requested' },
    ['restore-unfinished'],
  ],
  [
    'a rebooting machine is unreachable',
    { machines: machines({}, off), rebooting: ['cp-2'] },
    ['reboot-unfinished cp-2', 'control-plane-dead cp-2'],
  ],
  [
    'a removed machine is running again',
    {
      machines: machines(...without3, { etcd: noResponse }),
      memory: { ...memory, installed: new Set(), removed: [removed] },
    },
    ['control-plane-missing cp-3'],
  ],
  ['an install was interrupted', { installing: ['node-1'] }, ['half-installed node-1']],
  ['a disk was slow twice', { slowSyncs: new Map([['cp-1', ['2s', '3s']]]) }, []],
  [
    'a control plane was removed',
    { machines: machines(...without3, off), memory: { ...memory, removed: [removed] } },
    ['control-plane-missing cp-3'],
  ],
  ['a worker is unreachable and NotReady', dead({}), ['worker-dead node-1']],
  ['a worker is unreachable only from this computer', { machines: withUnreachableWorker }, []],
  ['a worker is out of service and down', dead({ isOutOfService: true }), []],
  [
    'a worker that was out of service is back',
    { kubernetes: { nodes: nodes.map((node) => ({ ...node, isOutOfService: node.name === 'node-1' })), flux } },
    ['machine-back node-1'],
  ],
];

describe('findCases', () => {
  it.each(cases)('when %s', (_when, change, expected) => {
    const found = findCases({ ...healthyCluster, ...change });
    expect(found.map(({ row, finding }) => [row.kind, finding.machine].join(' ').trim())).toEqual(expected);
  });

  it("returns the requested case, but puts a control plane's time sync before a restore", () => {
    const kinds = (change: Partial<RecoveryFacts>, kind: string) =>
      findCases({ ...healthyCluster, ...change }, kind).map(({ row }) => row.kind);
    expect(kinds({ ...dead({}), restore: 'etcd-running' }, 'worker-dead')).toEqual(['worker-dead']);
    expect(kinds({ machines: machines({ etcd: leaderless(1) }, timeless, off) }, 'quorum-lost')[0]).toBe('clock-wrong');
    expect(() => kinds({}, 'dead')).toThrow(mentions('--case dead'));
  });

  it('removes no member based on responses from a removed machine at its address', () => {
    const facts = { ...healthyCluster, machines: machines({}, {}, { etcd: noResponse }), returned: [removed] };
    expect(findCases(facts, 'etcd-member-stuck')[0]?.row.kind).toBe('removed-returned');
  });

  it('documents every case in order, each with a runbook', async () => {
    const rows = (await readFile('docs/recovery.md', 'utf8')).matchAll(/^\| `([a-z-]+)` .*\(runbooks\//gm);
    expect([...rows].map(([, kind]) => kind)).toEqual(recoveryKinds);
  });

  it('reports the evidence and the remaining fault tolerance', () => {
    const [first] = findCases({ ...healthyCluster, machines: machines({}, off) });
    expect(first?.finding).toEqual({
      machine: 'cp-2',
      says: mentioning('cp-2'),
      evidence: [mentioning('10.0.0.2'), mentioning('2/3', 2), mentioning('cp-2', 'Ready')],
    });
  });
});

it('resumes an interrupted restore with the --case that started it', () => {
  const found = findCases({ ...healthyCluster, restore: 'etcd-running' }, 'quorum-lost');
  expect(found.map(({ row }) => row.kind)).toEqual(['restore-unfinished']);
});
