import { readFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import type { NodeFacts } from '../status/cluster-facts.ts';
import {
  flux,
  leaderless,
  machines,
  members,
  memory,
  nodes,
  off,
  running,
  silent,
  voice,
  well,
} from '../status/testing/well-cluster.ts';
import type { RecoveryFacts } from './recovery-case.ts';
import { findCases, recoveryKinds } from './recovery-cases.ts';

const without3 = [1, 2].map((id) => ({ etcd: { ...voice(id), members: members.slice(0, 2) } }));
const removed = { name: 'cp-3', macs: ['3c:ec:ef:00:00:03'], at: '2026-12-17T03:00:00.000Z', isReplaced: false };

const silentWorker = machines().map((one) => (one.role === 'worker' ? { ...one, talos: silent } : one));
const dead = (more: Partial<NodeFacts>) => ({
  machines: silentWorker,
  kubernetes: {
    nodes: nodes.map((node) => (node.name === 'node-1' ? { ...node, problem: 'node-1 is not Ready', ...more } : node)),
    flux,
  },
});

const refusing = { talos: { silence: 'its certificate is not good yet', isOfKeys: true }, etcd: silent } as const;
const timeless = {
  talos: { ...running, stage: 'booting', unmetConditions: ['time: time is not synced'] },
  etcd: silent,
};

const cases: readonly (readonly [string, Partial<RecoveryFacts>, readonly string[]])[] = [
  ['all is well', {}, []],
  ['a control plane is silent', { machines: machines({}, off) }, ['control-plane-dead cp-2']],
  ['two of three are silent', { machines: machines({ etcd: leaderless(1) }, off, off) }, ['quorum-lost']],
  [
    'two of three are silent, and one of them is only switched off',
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
    'one is switched off, and etcd does without it',
    { machines: machines({}, off), switches: new Map([['cp-2', 'off']]) },
    ['control-plane-dead cp-2'],
  ],
  [
    'one that we have switched on is still silent',
    { machines: machines({}, off), switches: new Map([['cp-2', 'starting']]) },
    ['control-planes-off', 'control-plane-dead cp-2'],
  ],
  [
    'etcd is full',
    { machines: machines({ etcd: { ...voice(1), errors: ['memberID:1 alarm:NOSPACE '] } }) },
    ['etcd-full'],
  ],
  [
    'one member is corrupt, as all say',
    {
      machines: machines(...[1, 2, 3].map((id) => ({ etcd: { ...voice(id), errors: ['memberID:2 alarm:CORRUPT '] } }))),
    },
    ['etcd-corrupt cp-2'],
  ],
  [
    'two refuse our keys, which comes before a restore',
    { machines: machines({ etcd: leaderless(1) }, refusing, refusing) },
    ['keys-refused cp-2', 'quorum-lost'],
  ],
  [
    'two wait for the time, which comes before a restore',
    { machines: machines({ etcd: leaderless(1) }, timeless, timeless) },
    ['clock-wrong cp-2', 'quorum-lost'],
  ],
  [
    'a machine has lost its config',
    { machines: machines({}, { talos: { ...running, stage: 'maintenance' }, etcd: silent }) },
    ['config-lost cp-2'],
  ],
  ['nobody answers', { machines: machines().map((one) => ({ ...one, ...off })) }, ['rack-silent', 'quorum-lost']],
  ['a control plane has left etcd', { machines: machines(...without3, { etcd: silent }) }, ['etcd-left cp-3']],
  [
    'all choose a leader',
    { machines: machines(...[1, 2, 3].map((id) => ({ etcd: leaderless(id) }))) },
    ['etcd-cut-off cp-1'],
  ],
  [
    'etcd is full and corrupt',
    {
      machines: machines({ etcd: { ...voice(1), errors: ['memberID:1 alarm:NOSPACE ', 'memberID:2 alarm:CORRUPT '] } }),
    },
    ['etcd-corrupt cp-2'],
  ],
  ['one is cut off', { machines: machines({}, { etcd: leaderless(2) }) }, ['etcd-cut-off cp-2']],
  ['the etcd of one does not start', { machines: machines({}, { etcd: silent }) }, ['etcd-member-stuck cp-2']],
  [
    'a learner never started',
    { machines: machines({ etcd: { ...voice(1), members: [...members, { id: 4n, hostname: '', isLearner: true }] } }) },
    ['etcd-member-stuck'],
  ],
  [
    'etcd cannot tell who is corrupt',
    { machines: machines({ etcd: { ...voice(1), errors: ['alarm:CORRUPT '] } }) },
    ['etcd-corrupt'],
  ],
  [
    'two are called corrupt',
    { machines: machines({ etcd: { ...voice(1), errors: [2, 3].map((id) => `memberID:${id} alarm:CORRUPT `) } }) },
    ['etcd-corrupt'],
  ],
  [
    'a restore has told a machine to begin, whose data are new',
    { machines: machines({ etcd: silent }, off, off), restore: 'told' },
    ['restore-unfinished'],
  ],
  [
    'one that we have told to boot is silent',
    { machines: machines({}, off), rebooting: ['cp-2'] },
    ['reboot-unfinished cp-2', 'control-plane-dead cp-2'],
  ],
  [
    'one that was given up runs again',
    {
      machines: machines(...without3, { etcd: silent }),
      memory: { ...memory, installed: new Set(), removed: [removed] },
    },
    ['control-plane-missing cp-3'],
  ],
  ['an install was broken off', { installing: ['node-1'] }, ['half-installed node-1']],
  ['a disk was slow twice', { slowSyncs: new Map([['cp-1', ['2s', '3s']]]) }, []],
  [
    'a control plane was taken out',
    { machines: machines(...without3, off), memory: { ...memory, removed: [removed] } },
    ['control-plane-missing cp-3'],
  ],
  ['a worker is silent, and Kubernetes misses it', dead({}), ['worker-dead node-1']],
  ['a worker is silent to us alone', { machines: silentWorker }, []],
  ['a worker is out of service, and away', dead({ isOutOfService: true }), []],
  [
    'a worker that was out of service is back',
    { kubernetes: { nodes: nodes.map((node) => ({ ...node, isOutOfService: node.name === 'node-1' })), flux } },
    ['machine-back node-1'],
  ],
];

describe('findCases', () => {
  it.each(cases)('when %s', (_when, change, expected) => {
    const found = findCases({ ...well, ...change });
    expect(found.map(({ row, finding }) => [row.kind, finding.machine].join(' ').trim())).toEqual(expected);
  });

  it('gives the case that is asked for, but no restore before a control plane that only waits for the time', () => {
    const kinds = (change: Partial<RecoveryFacts>, kind: string) =>
      findCases({ ...well, ...change }, kind).map(({ row }) => row.kind);
    expect(kinds({ ...dead({}), restore: 'lives' }, 'worker-dead')).toEqual(['worker-dead']);
    expect(kinds({ machines: machines({ etcd: leaderless(1) }, timeless, off) }, 'quorum-lost')[0]).toBe('clock-wrong');
    expect(() => kinds({}, 'dead')).toThrow('no such case');
  });

  it('takes no member out for what a removed machine answers in its place', () => {
    const facts = { ...well, machines: machines({}, {}, { etcd: silent }), returned: [removed] };
    expect(findCases(facts, 'etcd-member-stuck')[0]?.row.kind).toBe('removed-returned');
  });

  it('has each of its cases in the table of its page, in their order, with a runbook', async () => {
    const rows = (await readFile('docs/recovery.md', 'utf8')).matchAll(/^\| `([a-z-]+)` .*\(runbooks\//gm);
    expect([...rows].map(([, kind]) => kind)).toEqual(recoveryKinds);
  });

  it('says by what it is seen, and what may still happen', () => {
    const [first] = findCases({ ...well, machines: machines({}, off) });
    expect(first?.finding).toEqual({
      machine: 'cp-2',
      says: 'cp-2 is dead, and etcd has its majority: nothing is lost, and no other control plane may fail until it is replaced',
      evidence: [
        '10.0.0.2: nobody answers',
        'etcd: 2 of 3 members vote, 2 are needed',
        'Kubernetes: cp-2 is Ready, as it was a minute ago',
      ],
    });
  });
});
