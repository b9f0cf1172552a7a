import { describe, expect, it } from 'vitest';
import { Journal } from '../../../core/journal/journal.ts';
import { runPlan } from '../../../core/plan/run-plan.ts';
import { millis } from '../../../core/values/millis.ts';
import type { InstallDeps } from '../../../installer/plan/install-plan.ts';
import { healthySpec } from '../../../installer/preflight/testing/healthy-rack.ts';
import { queryEtcdCluster, type UseEtcdClient } from '../../../rack/access/etcd-cluster.ts';
import { MemoryFiles } from '../../../test/fakes/memory-files.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { etcdReadyPlan, nodeAddPlan } from './node-add-plan.ts';

const never = new AbortController().signal;
const controlPlanes = healthySpec.machines.filter(({ role }) => role === 'controlplane');
const only = (...names: string[]) => healthySpec.machines.filter(({ name }) => names.includes(name));

/** Runs the etcd checks that precede adding a machine. `voters` lists the members at each poll; all are reachable. */
async function gate(added: readonly string[], voters: readonly (readonly string[])[]) {
  const clock = new VirtualClock();
  const journal = await Journal.open('/journal', { files: new MemoryFiles(), clock });
  let polls = 0;
  const talos: UseEtcdClient = (entry, use) => {
    const now = voters[Math.min(polls, voters.length - 1)] ?? [];
    const idOf = (name: string) => BigInt(name.slice(-1));
    return use({
      etcdMembers: async () =>
        now.map((hostname) => ({ id: idOf(hostname), hostname, peerUrls: [], clientUrls: [], isLearner: false })),
      etcdStatus: async () => ({ memberId: idOf(entry.name), leader: 1n, errors: [] }) as never,
      etcdAlarms: async () => [],
    });
  };
  const deps = {
    spec: healthySpec,
    machine: (name: string) => ({
      entry: only(name)[0],
      clock,
      gates: [],
      find: () => Promise.reject(new Error('unexpected call')),
    }),
    etcdCluster: async (entries: typeof controlPlanes, signal: AbortSignal) => {
      const cluster = await queryEtcdCluster(entries, talos, signal, controlPlanes);
      polls++;
      return cluster;
    },
    talosconfig: { what: 'talosconfig', path: '/talosconfig' },
    kube: () => Promise.reject(new Error('unexpected call')),
  } as unknown as InstallDeps;
  const steps = etcdReadyPlan(deps, only(...added));
  const { done, failed, held } = await runPlan({
    ...{ plan: steps, journal, clock, emit: () => undefined, pollEvery: millis(2000), pause: never, stop: never },
  });
  return { done, failed: failed.map(({ fault }) => fault.code), held };
}

describe('etcdReadyPlan', () => {
  it('resumes when the new control plane has joined but its install is not confirmed', async () => {
    const { done, failed } = await gate(['cp-3'], [['cp-1', 'cp-2', 'cp-3']]);
    expect(failed).toEqual([]);
    expect(done).toContain('etcd-ready');
  });

  it('waits for a control plane that an earlier run installed to join', async () => {
    const { done, failed } = await gate(
      [],
      [
        ['cp-1', 'cp-2'],
        ['cp-1', 'cp-2'],
        ['cp-1', 'cp-2', 'cp-3'],
      ],
    );
    expect(failed).toEqual([]);
    expect(done).toContain('join-etcd/cp-3');
  });

  it('does not report etcd healthy while an installed control plane never votes', async () => {
    const { done, failed, held } = await gate([], [['cp-1', 'cp-2']]);
    expect(failed).toEqual(['core/step-timeout']);
    expect([done, held]).toEqual([['join-etcd/cp-1', 'join-etcd/cp-2'], ['etcd-ready']]);
  });

  it('treats a member with another name as unknown', async () => {
    expect((await gate(['cp-3'], [['cp-1', 'cp-2', 'old-9']])).failed).toEqual(['installer/etcd-unhealthy']);
  });
});

describe('nodeAddPlan', () => {
  const deps = {
    spec: healthySpec,
    machine: (name: string) => ({ entry: only(name)[0], clock: new VirtualClock(), gates: [] }),
    talosconfig: { what: 'talosconfig', path: '/talosconfig' },
  } as unknown as InstallDeps;
  const registered = (...added: string[]) =>
    nodeAddPlan(deps, only(...added)).flatMap(({ title }) => (title.includes('registered') ? [title] : []));

  it('checks only the added nodes in Kubernetes, and none if nothing is added', () => {
    expect(registered()).toEqual([]);
    expect(registered('cp-3')).toEqual([mentioning('cp-3')]);
  });
});
