import { describe, expect, it } from 'vitest';
import { createProgram, leafCommands } from '../../bin/create-program.ts';
import { CliWorld } from '../../test/fakes/cli-world.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import type { ClusterFacts } from './cluster-facts.ts';
import { evaluateStatus, isProblem } from './evaluate-status.ts';
import { nextCommands } from './next-commands.ts';
import {
  flux,
  healthyCluster,
  leaderless,
  machines,
  members,
  memberView,
  memory,
  names,
  nodes,
  noResponse,
  off,
  running,
  talosVersion,
  timedOut,
  worker,
} from './testing/healthy-cluster.ts';

const next = nextCommands({ rackFile: 'lab.yaml', kubeconfig: 'lab.kubeconfig', talosconfig: 'lab.talosconfig' });
const problemsOf = (change: Partial<ClusterFacts>) =>
  evaluateStatus({ ...healthyCluster, ...change }, next)
    .filter(isProblem)
    .map(({ kind, says, next: command = '' }) => [kind, says, command].join(' | '));

const cases: readonly (readonly [string, Partial<ClusterFacts>, RegExp])[] = [
  ['LINSTOR is unreachable', { storage: noResponse }, /^storage-silent \| .*no response/],
  [
    'Kubernetes times out',
    { kubernetes: timedOut },
    /^kubernetes-silent \| .* \| rackwright status lab.yaml --timeout 1m$/,
  ],
  ['LINSTOR has no nodes', { storage: [] }, /^storage-silent \| .*LINSTOR/],
  [
    'a volume is degraded',
    {
      storage: ['cp-1', 'cp-2'].map((node) => ({
        kind: 'volume',
        name: 'pvc-a',
        node,
        state: '',
        troubles: ['cp-2 is Outdated'],
      })),
    },
    /^storage-unwell \| .*pvc-a.*cp-2 is Outdated.* \| rackwright storage status/,
  ],
  ['a restore is unfinished', { memory: { ...memory, isRestoring: true } }, /^restore-unfinished/],
  ['all control planes are unreachable', { machines: machines(off, off, off) }, /^etcd-silent \| .*cp-1, cp-2, cp-3/],
  [
    'no machine is reachable',
    { machines: machines().map((one) => ({ ...one, ...off })), kubernetes: noResponse },
    /^rack-silent \| .*\b4\b/,
  ],
  [
    'all members are reachable but there is no leader',
    { machines: machines(...[1, 2, 3].map((id) => ({ etcd: leaderless(id) }))) },
    /^etcd-leaderless \| .*\b3\b/,
  ],
  [
    'one control plane is dead',
    { machines: machines({}, {}, off) },
    /^etcd-member-away \| cp-3 .* \| rackwright recover lab.yaml --dry-run/,
  ],
  [
    'a member is partitioned from the others',
    { machines: machines({}, {}, { etcd: leaderless(3) }) },
    /^etcd-member-away \| cp-3 .* service etcd$/,
  ],
  [
    'etcd is full',
    { machines: machines({ etcd: { ...memberView(1), errors: ['memberID:1 alarm:NOSPACE'] } }) },
    /^etcd-error \| .*NOSPACE.*etcd alarm list$/,
  ],
  [
    'a control plane has left etcd',
    {
      machines: machines(...[1, 2].map((id) => ({ etcd: { ...memberView(id), members: members.slice(0, 2) } })), {
        etcd: noResponse,
      }),
    },
    /^etcd-not-a-member \| cp-3/,
  ],
  [
    'a member is still a learner',
    {
      machines: machines(
        ...[1, 2, 3].map((id) => ({
          etcd: { ...memberView(id), members: members.map((one) => ({ ...one, isLearner: one.id === 3n })) },
        })),
      ),
    },
    /^etcd-learner \| cp-3/,
  ],
  [
    'a worker is unreachable only from this computer',
    { machines: [...machines().slice(0, 3), { ...worker, talos: noResponse }] },
    /^machine-silent \| .* Kubernetes .* \| rackwright describe machine node-1 lab.yaml$/,
  ],
  [
    'a worker is dead',
    {
      machines: [...machines().slice(0, 3), { ...worker, talos: noResponse }],
      kubernetes: { flux, nodes: nodes.with(3, { name: 'node-1', isCordoned: false, problem: 'no word' }) },
    },
    /^machine-silent \| node-1 .*no response.* \| rackwright recover lab.yaml --dry-run$/,
  ],
  [
    'a machine was never installed',
    {
      machines: [...machines().slice(0, 3), { ...worker, talos: noResponse }],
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
    'a machine is booting',
    {
      machines: [
        ...machines().slice(0, 3),
        {
          ...worker,
          talos: { ...running, stage: 'booting', isReady: false, unmetConditions: ['time: not in sync'] },
        },
      ],
    },
    /^machine-not-ready \| node-1 .*booting.*time: not in sync/,
  ],
  [
    'a machine runs another Talos version',
    {
      talosVersion: 'v1.14.0',
      machines: machines().map((one) => ({
        ...one,
        talos: { ...running, version: one === worker ? talosVersion : 'v1.14.0' },
      })),
    },
    /^machine-other-version \| node-1 .*v1.13.9.*v1.14.0.* \| rackwright upgrade lab.yaml --dry-run$/,
  ],
  [
    'a machine is frozen',
    { memory: { ...memory, frozen: new Map([['node-1', 'it boots again and again']]) } },
    /^machine-frozen \| .*again and again/,
  ],
  ['Kubernetes is unreachable', { kubernetes: noResponse }, /^kubernetes-silent \| .* -n 10.0.0.1 containers -k$/],
  [
    'a node is not Ready',
    { kubernetes: { flux, nodes: nodes.with(3, { name: 'node-1', isCordoned: false, problem: 'Node node-1: no' }) } },
    /^node-not-ready \| .*node-1: no.* \| kubectl --kubeconfig lab.kubeconfig describe node node-1$/,
  ],
  ['a node is missing', { kubernetes: { flux, nodes: nodes.slice(0, 3) } }, /^node-missing \| node-1/],
  [
    'a node is not in the rack file',
    { kubernetes: { flux, nodes: [...nodes, { name: 'old', isCordoned: false }] } },
    /^node-unknown \| .*\bold /,
  ],
  [
    'a node is cordoned',
    { kubernetes: { flux, nodes: nodes.with(3, { name: 'node-1', isCordoned: true }) } },
    /^node-cordoned \| .*uncordon node-1$/,
  ],
  ['Flux is absent', { kubernetes: { nodes, flux: { kind: 'absent', reason: 'no source' } } }, /^flux-absent/],
  ['Flux has failed', { kubernetes: { nodes, flux: { kind: 'failed', reason: 'no such host' } } }, /^flux-failed/],
  [
    'a certificate has expired',
    { certificates: [{ name: 'client', daysLeft: -2, verdict: 'expired' }] },
    /^certificate-expired \| .*\b2\b/,
  ],
  [
    'a certificate expires soon',
    { certificates: [{ name: 'client', daysLeft: 8, verdict: 'ends-soon' }] },
    /^certificate-ends-soon \| .*\b8\b.* \| rackwright certs lab.yaml$/,
  ],
  [
    'a certificate expires this week',
    { certificates: [{ name: 'client', daysLeft: 7, verdict: 'ends-soon' }] },
    /^certificate-ends-now \| .*\b7\b/,
  ],
  [
    'backups are scheduled and the last one is old',
    { backups: { everyHours: 6, ageHours: 13 } },
    /^backup-late \| .*\b6\b.*\b13\b.* \| rackwright backup etcd lab.yaml$/,
  ],
  ['backups are scheduled and there is none', { backups: { everyHours: 6 } }, /^backup-late \| \D*6\D* \|/],
  [
    'the keys do not match',
    { keyProblems: [{ code: 'talos/foreign-keys', title: 'They are of another cluster' }] },
    /^keys-refused/,
  ],
  [
    'the journal is broken',
    { memory: { failure: 'refusal', silence: 'broken at line 3' } },
    /^journal-unreadable \| .*journal verify/,
  ],
  [
    'a step is unfinished',
    { memory: { ...memory, unfinished: [{ id: 'upgrade/cp-1', command: 'rackwright upgrade lab.yaml' }] } },
    /^step-unfinished \| .*upgrade\/cp-1.* \| rackwright upgrade lab.yaml$/,
  ],
];

describe('evaluateStatus', () => {
  it('summarizes each part of a healthy cluster and reports no problem', () => {
    const lines = evaluateStatus(healthyCluster, next);
    expect(new Set(lines.map(({ severity }) => severity))).toEqual(new Set(['ok']));
    expect(lines.map(({ says }) => says)).toEqual([
      mentioning('3/3', 2),
      mentioning('4/4', 'v1.13.9'),
      mentioning('4/4'),
      mentioning('main@sha1:a'),
      mentioning(300, 'client'),
      expect.any(String),
    ]);
  });

  it('reports lost quorum first, suggests recover, and suggests removing no member', () => {
    const all = problemsOf({ machines: machines({ etcd: leaderless(1) }, off, off), kubernetes: noResponse });
    expect(all[0]).toMatch(
      /^etcd-majority-lost \| .* 1\/3\D+2\D+1 .*cp-2, cp-3.* \| rackwright recover lab.yaml --dry-run$/,
    );
    expect(all.map((line) => line.split(' ')[0])).toEqual([
      'etcd-majority-lost',
      'kubernetes-silent',
      'machine-silent',
      'machine-silent',
    ]);
    expect(all.join()).not.toContain('--dead');
  });

  it.each(cases)('suggests a next command when %s', (_what, change, line) => {
    expect(problemsOf(change)[0]).toMatch(line);
  });

  it('suggests only valid commands, also with a state directory', async () => {
    const files = { rackFile: 'lab.yaml', kubeconfig: 'k', talosconfig: 't', state: '/state' };
    const removed = [{ name: 'cp-9', macs: ['52:54:00:00:00:01'], at: '2026-01-01T00:00:00Z', isReplaced: true }];
    const all = [...cases.map(([, change]) => change), { memory: { ...memory, removed }, workingPid: 7 }];
    const lines = all.flatMap((change) => evaluateStatus({ ...healthyCluster, ...change }, nextCommands(files)));
    const ours = new Set(lines.flatMap((line) => (line.next?.startsWith('rackwright ') ? [line.next] : [])));
    expect(ours.size).toBeGreaterThan(10);
    for (const line of ours) {
      const program = createProgram({ world: new CliWorld(), typed: '', end: () => undefined }, '1.2.3');
      for (const { command } of leafCommands(program)) command.action(() => undefined);
      const words = (line.match(/"[^"]*"|\S+/g) ?? []).map((word) => word.replaceAll('"', ''));
      await expect(program.parseAsync(words.slice(1), { from: 'user' }), line).resolves.toBeDefined();
    }
  });

  it('reports a NotReady node once, with the reason from Kubernetes', () => {
    const talos = { ...running, isReady: false, unmetConditions: ['nodeReady: node "node-1" status is not ready'] };
    const lines = problemsOf({
      machines: [...machines().slice(0, 3), { ...worker, talos }],
      kubernetes: { flux, nodes: nodes.with(3, { name: 'node-1', isCordoned: false, problem: 'Node node-1: no' }) },
    });
    expect(lines).toEqual([expect.stringMatching(/^node-not-ready/)]);
  });

  it('is not OK while Talos reports a machine as not ready and Kubernetes disagrees', () => {
    const talos = { ...running, isReady: false, unmetConditions: ['nodeReady: node "node-1" status is not ready'] };
    expect(problemsOf({ machines: machines().with(3, { ...worker, talos }) })).toEqual([
      expect.stringMatching(/^machine-not-ready/),
    ]);
  });

  it('shows no incomplete count as OK, and names the machine in a field', () => {
    const lines = evaluateStatus(
      {
        ...healthyCluster,
        machines: machines().with(3, { ...worker, talos: noResponse }),
        kubernetes: { flux, nodes: nodes.with(3, { name: 'node-1', isCordoned: false, problem: 'unknown' }) },
      },
      next,
    );
    expect(lines[0]).toMatchObject({ kind: 'machine-silent', subject: 'node-1', machines: ['node-1'] });
    expect(lines.filter(({ says }) => says.startsWith('3/4')).map(({ severity }) => severity)).toEqual([
      'notice',
      'notice',
    ]);
  });

  it('does not suspect the power supply while Kubernetes responds', () => {
    const lines = evaluateStatus({ ...healthyCluster, machines: machines().map((one) => ({ ...one, ...off })) }, next);
    expect(lines[0]).toMatchObject({ severity: 'warning', kind: 'rack-silent' });
    const unreachable = { kubernetes: noResponse, machines: machines().map((one) => ({ ...one, ...off })) };
    const [withoutKubernetes] = evaluateStatus({ ...healthyCluster, ...unreachable }, next);
    expect(withoutKubernetes?.kind).toBe('rack-silent');
    expect(lines[0]?.says).not.toBe(withoutKubernetes?.says);
  });

  it.each<[string, { workingPid?: number; lockHolder?: string; upgradeFailure?: string }, RegExp]>([
    ['a local run', { workingPid: 7 }, /^notice .*\b7\b\W* $/],
    ['a run on another computer', { lockHolder: 'laptop' }, /^notice .*laptop\W* $/],
    ['an interrupted run', {}, /^warning .* rackwright journal show lab.yaml$/],
    ['a failed upgrade', { upgradeFailure: 'fell back' }, /^warning .*fell back. rackwright describe/],
  ])(
    'does not suggest uncordoning a node that %s has cordoned',
    (_who, { lockHolder, upgradeFailure, ...run }, expected) => {
      const node = { name: 'node-1', isCordoned: true, isCordonedByRackwright: true, upgradeFailure };
      const kubernetes = { flux, lockHolder, nodes: nodes.with(3, node) };
      const line = evaluateStatus({ ...healthyCluster, ...run, kubernetes }, next).find(
        ({ kind }) => kind === 'node-cordoned',
      );
      expect([line?.severity, line?.says, line?.next].join(' ')).toMatch(expected);
    },
  );

  it('reports only how to resume for an interrupted install', () => {
    const facts = {
      machines: machines(off, off, off),
      kubernetes: noResponse,
      memory: { ...memory, isInstalling: true },
    };
    expect(problemsOf(facts)).toEqual([expect.stringMatching(/^install-unfinished \| .* \| rackwright up lab.yaml$/)]);
  });

  it('reports one problem for a machine that has lost its config', () => {
    const talos = { stage: 'maintenance', isReady: false, unmetConditions: [], version: '' };
    expect(problemsOf({ machines: [...machines().slice(0, 3), { ...worker, talos }] })).toHaveLength(1);
  });

  it('reports no problem for work in progress or a routine Flux reconciliation', () => {
    const unfinished = [{ id: 'upgrade/cp-1' }];
    const busy = { nodes, flux: { kind: 'busy', reason: 'Reconciling' } as const };
    expect(problemsOf({ memory: { ...memory, unfinished }, workingPid: 7, kubernetes: busy })).toEqual([]);
  });
});
