import { describe, expect, it } from 'vitest';
import { mentioning, mentions } from '../../../test/fakes/mentions.ts';
import { etcdQuorumGate, quorumBlocker } from './etcd-quorum-gate.ts';

const cluster = (...health: readonly boolean[]) => ({
  members: health.map((isHealthy, at) => ({
    id: BigInt(at + 1),
    hostname: `cp-${at + 1}`,
    isLearner: false,
    isResponding: true,
    isHealthy,
  })),
  problems: health.flatMap((isHealthy, at) => (isHealthy ? [] : [`etcd on cp-${at + 1} knows no leader`])),
  doubts: [],
});

describe('quorumBlocker', () => {
  it.each([
    ['one of three', [true, true, true], undefined],
    ['one of five', [true, true, true, true, true], undefined],
    ['one of two', [true, true], mentions('etcd', 2)],
    ['the only member', [true], mentions('etcd', 1)],
    ['one of three while another is unhealthy', [true, false, true], mentions('cp-2', 2, 3)],
    ['one of five while another is unhealthy', [true, false, true, true, true], /cp-2 knows no leader/],
  ])('of %s', (_what, health, reason) => {
    const refusal = quorumBlocker(cluster(...health), 'cp-1');
    if (reason === undefined) expect(refusal).toBeUndefined();
    else expect(refusal?.reason).toMatch(reason);
  });

  it('reports a learner or an unreachable etcd as transient', () => {
    const joining = cluster(true, true, true);
    const learner = { ...joining.members[2]!, isLearner: true };
    expect(quorumBlocker({ ...joining, members: [...joining.members.slice(0, 2), learner] }, 'cp-1')).toEqual({
      reason: mentioning('cp-3'),
      isTransient: true,
    });
    expect(quorumBlocker({ members: [], problems: ['cp-1 is silent'], doubts: [] }, 'cp-1')?.isTransient).toBe(true);
  });
});

describe('etcdQuorumGate', () => {
  const evaluate = (health: readonly boolean[], outageBecause: string | undefined) =>
    etcdQuorumGate({ name: 'cp-1', queryEtcd: async () => cluster(...health), outageBecause }).check(
      undefined,
      new AbortController().signal,
    );

  it('lets the only member stop if it is healthy and a reason is given, and records the reason', async () => {
    expect(await evaluate([true], undefined)).toMatchObject({
      kind: 'stop',
      fault: { code: 'agent/only-control-plane' },
    });
    expect(await evaluate([true], 'night')).toMatchObject({ kind: 'pass', overridden: [{ reason: 'night' }] });
    expect(await evaluate([false], 'night')).toMatchObject({ kind: 'wait' });
  });

  it('never lets one of two members stop', async () => {
    expect(await evaluate([true, true], 'night')).toMatchObject({
      kind: 'stop',
      fault: { code: 'agent/etcd-would-stop' },
    });
  });
});
