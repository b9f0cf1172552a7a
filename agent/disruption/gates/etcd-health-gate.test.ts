import { describe, expect, it } from 'vitest';
import { minutes } from '../../../core/values/millis.ts';
import type { EtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { etcdHealthGate } from './etcd-health-gate.ts';

const { signal } = new AbortController();
const one = { id: 1n, hostname: 'cp-1', isLearner: false, isHealthy: true, isResponding: true };
const cluster = (...problems: string[]): EtcdCluster => ({ members: [one], problems, doubts: [] });

describe('etcdHealthGate', () => {
  it('waits a minute for problems to clear, then stops and lists them all', async () => {
    const clock = new VirtualClock();
    let now = cluster('cp-2 is dead');
    const { check } = etcdHealthGate({ what: 'cp-4', queryEtcd: async () => now, clock });
    expect(await check(undefined, signal)).toEqual({ kind: 'wait', reason: 'cp-2 is dead' });
    now = cluster();
    expect(await check(undefined, signal)).toEqual({ kind: 'pass' });
    now = cluster('cp-2 is dead', 'cp-3 is a learner');
    await check(undefined, signal);
    await clock.sleep(minutes(1));
    expect(await check(undefined, signal)).toMatchObject({
      kind: 'stop',
      fault: {
        code: 'installer/etcd-unhealthy',
        exitCode: 3,
        message: expect.stringMatching(/dead; .*learner/) as string,
      },
    });
  });
});
