import { describe, expect, it } from 'vitest';
import { createProgram, leavesOf } from '../../bin/create-program.ts';
import { CliWorld } from '../../test/fakes/cli-world.ts';
import type { ClusterFacts } from './cluster-facts.ts';
import { isTrouble, judgeCluster } from './judge-cluster.ts';
import { nextCommands } from './next-commands.ts';
import {
  flux,
  leaderless,
  machines,
  members,
  memory,
  names,
  nodes,
  off,
  running,
  silent,
  talosVersion,
  voice,
  well,
  worker,
} from './testing/well-cluster.ts';

const next = nextCommands({ rackFile: 'lab.yaml', kubeconfig: 'lab.kubeconfig', talosconfig: 'lab.talosconfig' });
const troubles = (change: Partial<ClusterFacts>) =>
  judgeCluster({ ...well, ...change }, next)
    .filter(isTrouble)
    .map(({ kind, says, next: command = '' }) => [kind, says, command].join(' | '));

const cases: readonly (readonly [string, Partial<ClusterFacts>, RegExp])[] = [
  ['LINSTOR is silent', { storage: silent }, /^storage-silent \| .*nobody answers/],
  ['LINSTOR knows nothing', { storage: [] }, /^storage-silent \| .*knows no node/],
  [
    'a volume is not whole',
    {
      storage: ['cp-1', 'cp-2'].map((node) => ({
        kind: 'volume',
        name: 'pvc-a',
        node,
        state: '',
        troubles: ['cp-2 is Outdated'],
      })),
    },
    /^storage-unwell \| The volume pvc-a: cp-2 is Outdated. \| rackwright storage status/,
  ],
  ['a restore is not finished', { memory: { ...memory, isRestoring: true } }, /^restore-unfinished/],
  ['all control planes are silent', { machines: machines(off, off, off) }, /^etcd-silent \| .*cp-1, cp-2, cp-3/],
  [
    'nobody answers at all',
    { machines: machines().map((one) => ({ ...one, ...off })), kubernetes: silent },
    /^rack-silent \| None of the 4 machines/,
  ],
  [
    'all members answer and none leads',
    { machines: machines(...[1, 2, 3].map((id) => ({ etcd: leaderless(id) }))) },
    /^etcd-leaderless \| .*although 3 members answer/,
  ],
  [
    'one control plane is dead',
    { machines: machines({}, {}, off) },
    /^etcd-member-away \| cp-3 takes no part in etcd; if one more fails, the cluster stands still. \| rackwright reset cp-3 lab.yaml --dead --dry-run/,
  ],
  [
    'a member is cut off from the others',
    { machines: machines({}, {}, { etcd: leaderless(3) }) },
    /^etcd-member-away \| cp-3 .* reaches no other member.* service etcd$/,
  ],
  [
    'etcd is full',
    { machines: machines({ etcd: { ...voice(1), errors: ['memberID:1 alarm:NOSPACE'] } }) },
    /^etcd-error \| .*NOSPACE.*etcd alarm list$/,
  ],
  [
    'a control plane has left etcd',
    {
      machines: machines(...[1, 2].map((id) => ({ etcd: { ...voice(id), members: members.slice(0, 2) } })), {
        etcd: silent,
      }),
    },
    /^etcd-not-a-member \| cp-3/,
  ],
  [
    'a member has no vote yet',
    {
      machines: machines(
        ...[1, 2, 3].map((id) => ({
          etcd: { ...voice(id), members: members.map((one) => ({ ...one, isLearner: one.id === 3n })) },
        })),
      ),
    },
    /^etcd-learner \| cp-3/,
  ],
  [
    'a worker is silent to us alone',
    { machines: [...machines().slice(0, 3), { ...worker, talos: silent }] },
    /^machine-silent \| .* Kubernetes has heard it .* \| rackwright describe machine node-1 lab.yaml$/,
  ],
  [
    'a worker is dead',
    {
      machines: [...machines().slice(0, 3), { ...worker, talos: silent }],
      kubernetes: { flux, nodes: nodes.with(3, { name: 'node-1', isCordoned: false, problem: 'no word' }) },
    },
    /^machine-silent \| node-1 cannot be asked: nobody answers.* \| rackwright reset node-1 lab.yaml --dead --dry-run$/,
  ],
  [
    'a machine was never installed',
    {
      machines: [...machines().slice(0, 3), { ...worker, talos: silent }],
      memory: { ...memory, installed: new Set(names.slice(0, 3)) },
    },
    /^machine-not-installed \| node-1 .* \| rackwright node add lab.yaml --dry-run$/,
  ],
  [
    'a machine has lost its config',
    {
      machines: [...machines().slice(0, 3), { ...worker, talos: { ...running, stage: 'maintenance', version: '' } }],
    },
    /^machine-lost-config \| node-1/,
  ],
  [
    'a machine boots',
    {
      machines: [
        ...machines().slice(0, 3),
        {
          ...worker,
          talos: { ...running, stage: 'booting', isReady: false, unmetConditions: ['time: not in sync'] },
        },
      ],
    },
    /^machine-not-ready \| node-1 is booting, and not ready: time: not in sync/,
  ],
  [
    'a machine runs another Talos',
    {
      talosVersion: 'v1.14.0',
      machines: machines().map((one) => ({
        ...one,
        talos: { ...running, version: one === worker ? talosVersion : 'v1.14.0' },
      })),
    },
    /^machine-other-version \| node-1 runs Talos v1.13.9, .*v1.14.0. \| rackwright upgrade lab.yaml --dry-run$/,
  ],
  [
    'a machine is frozen',
    { memory: { ...memory, frozen: new Map([['node-1', 'it boots again and again']]) } },
    /^machine-frozen \| .*again and again/,
  ],
  ['Kubernetes is silent', { kubernetes: silent }, /^kubernetes-silent \| .* -n 10.0.0.1 containers -k$/],
  [
    'a node is not Ready',
    { kubernetes: { flux, nodes: nodes.with(3, { name: 'node-1', isCordoned: false, problem: 'Node node-1: no' }) } },
    /^node-not-ready \| Node node-1: no. \| kubectl --kubeconfig lab.kubeconfig describe node node-1$/,
  ],
  ['a node is missing', { kubernetes: { flux, nodes: nodes.slice(0, 3) } }, /^node-missing \| node-1/],
  [
    'a node is of no machine',
    { kubernetes: { flux, nodes: [...nodes, { name: 'old', isCordoned: false }] } },
    /^node-unknown \| .* old,/,
  ],
  [
    'a node is cordoned',
    { kubernetes: { flux, nodes: nodes.with(3, { name: 'node-1', isCordoned: true }) } },
    /^node-cordoned \| .*uncordon node-1$/,
  ],
  ['Flux is not there', { kubernetes: { nodes, flux: { kind: 'absent', reason: 'no source' } } }, /^flux-absent/],
  ['Flux has failed', { kubernetes: { nodes, flux: { kind: 'failed', reason: 'no such host' } } }, /^flux-failed/],
  [
    'a certificate has ended',
    { certificates: [{ name: 'client', daysLeft: -2, verdict: 'expired' }] },
    /^certificate-expired \| A certificate ended 2 days ago/,
  ],
  [
    'a certificate ends soon',
    { certificates: [{ name: 'client', daysLeft: 8, verdict: 'ends-soon' }] },
    /^certificate-ends-soon \| .* 8 days .* \| rackwright certs lab.yaml$/,
  ],
  [
    'a certificate ends this week',
    { certificates: [{ name: 'client', daysLeft: 7, verdict: 'ends-soon' }] },
    /^certificate-ends-now \| .* 7 days/,
  ],
  [
    'the rack file wants backups, and the last one is old',
    { backups: { everyHours: 6, ageHours: 13 } },
    /^backup-late \| .* every 6 hours, .* 13 hours old. \| rackwright backup etcd lab.yaml$/,
  ],
  [
    'the rack file wants backups, and there is none',
    { backups: { everyHours: 6 } },
    /^backup-late \| .* there is none/,
  ],
  ['keys do not fit', { keyProblems: [{ title: 'They are of another cluster' }] }, /^keys-refused/],
  ['the journal is broken', { memory: { silence: 'broken at line 3' } }, /^journal-unreadable \| .*journal verify/],
  [
    'a step was left half done',
    { memory: { ...memory, unfinished: [{ id: 'upgrade/cp-1', command: 'rackwright upgrade lab.yaml' }] } },
    /^step-unfinished \| .*upgrade\/cp-1.* \| rackwright upgrade lab.yaml$/,
  ],
];

describe('judgeCluster', () => {
  it('has a line for each part of a cluster that is well, and no trouble', () => {
    const lines = judgeCluster(well, next);
    expect(new Set(lines.map(({ severity }) => severity))).toEqual(new Set(['ok']));
    expect(lines.map(({ says }) => says)).toEqual([
      '3 of 3 members vote; 2 are needed.',
      '4 of 4 machines run Talos v1.13.9 and are ready.',
      '4 of 4 nodes are Ready.',
      'Flux has applied main@sha1:a.',
      'The first certificate ends in 300 days (client).',
      'No step is unfinished.',
    ]);
  });

  it('tells a lost majority first, saves what is left, and offers nobody to be taken out', () => {
    const all = troubles({ machines: machines({ etcd: leaderless(1) }, off, off), kubernetes: silent });
    expect(all[0]).toMatch(
      /^etcd-majority-lost \| .* 1 of 3 members answers, 2 have to\..* until 1 of cp-2, cp-3 is back.* \| rackwright recover lab.yaml --dry-run$/,
    );
    expect(all.map((line) => line.split(' ')[0])).toEqual([
      'etcd-majority-lost',
      'kubernetes-silent',
      'machine-silent',
      'machine-silent',
    ]);
    expect(all.join()).not.toContain('--dead');
  });

  it.each(cases)('says what to do when %s', (_what, change, line) => {
    expect(troubles(change)[0]).toMatch(line);
  });

  it('names only commands that the command line understands, also with a state directory', async () => {
    const files = { rackFile: 'lab.yaml', kubeconfig: 'k', talosconfig: 't', state: '/state' };
    const removed = [{ name: 'cp-9', macs: ['52:54:00:00:00:01'], at: '2026-01-01T00:00:00Z', isReplaced: true }];
    const all = [...cases.map(([, change]) => change), { memory: { ...memory, removed }, workingPid: 7 }];
    const lines = all.flatMap((change) => judgeCluster({ ...well, ...change }, nextCommands(files)));
    const ours = new Set(lines.flatMap((line) => (line.next?.startsWith('rackwright ') ? [line.next] : [])));
    expect(ours.size).toBeGreaterThan(10);
    for (const line of ours) {
      const program = createProgram({ world: new CliWorld(), typed: '', end: () => undefined }, '1.2.3');
      for (const { command } of leavesOf(program)) command.action(() => undefined);
      const words = (line.match(/"[^"]*"|\S+/g) ?? []).map((word) => word.replaceAll('"', ''));
      await expect(program.parseAsync(words.slice(1), { from: 'user' }), line).resolves.toBeDefined();
    }
  });

  it('tells of a node that is not Ready once, in the words of Kubernetes', () => {
    const talos = { ...running, isReady: false, unmetConditions: ['nodeReady: node "node-1" status is not ready'] };
    const lines = troubles({
      machines: [...machines().slice(0, 3), { ...worker, talos }],
      kubernetes: { flux, nodes: nodes.with(3, { name: 'node-1', isCordoned: false, problem: 'Node node-1: no' }) },
    });
    expect(lines).toEqual([expect.stringMatching(/^node-not-ready/)]);
  });

  it('says of an install that was broken off only how it goes on', () => {
    const facts = { machines: machines(off, off, off), kubernetes: silent, memory: { ...memory, isInstalling: true } };
    expect(troubles(facts)).toEqual([expect.stringMatching(/^install-unfinished \| .* \| rackwright up lab.yaml$/)]);
  });

  it('has one trouble for a machine that has lost its config', () => {
    const talos = { stage: 'maintenance', isReady: false, unmetConditions: [], version: '' };
    expect(troubles({ machines: [...machines().slice(0, 3), { ...worker, talos }] })).toHaveLength(1);
  });

  it('calls nothing a trouble that somebody works on, or that Flux does every few minutes', () => {
    const unfinished = [{ id: 'upgrade/cp-1' }];
    const busy = { nodes, flux: { kind: 'busy', reason: 'Reconciling' } as const };
    expect(troubles({ memory: { ...memory, unfinished }, workingPid: 7, kubernetes: busy })).toEqual([]);
  });
});
