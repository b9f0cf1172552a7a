import { describe, expect, it } from 'vitest';
import { minutes } from '../../core/values/millis.ts';
import { setRequestTimeout } from '../../core/values/timeout-scale.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { readClusterFacts } from './read-cluster-facts.ts';
import { running } from './testing/healthy-cluster.ts';
import { type SlowCluster, slowCluster } from './testing/slow-cluster.ts';

const timedOut = { failure: 'timeout', silence: mentioning('10s') };

async function read(state: SlowCluster) {
  const clock = new VirtualClock();
  return { ...(await readClusterFacts(slowCluster(state, clock), clock)), elapsed: clock.monotonic() };
}

describe('readClusterFacts', () => {
  it('times out after two attempts, even if a query ignores the abort signal', async () => {
    const { machines, kubernetes, elapsed } = await read({ delayOf: () => minutes(5) });
    expect(elapsed).toBe(12_500);
    expect(machines.map(({ talos }) => talos)).toEqual([timedOut, timedOut, timedOut, timedOut]);
    expect(kubernetes).toEqual(timedOut);
  });

  it('uses the responses to the second, longer attempt', async () => {
    const { machines, kubernetes } = await read({ delayOf: () => 4000 });
    expect(machines).toMatchObject(Array.from({ length: 4 }, () => ({ talos: running })));
    expect(machines[0]?.etcd).toMatchObject({ hasLeader: true, members: { length: 3 } });
    expect(kubernetes).toMatchObject({ nodes: { length: 4 } });
  });

  it('waits longer with --timeout', async () => {
    setRequestTimeout(minutes(1));
    expect((await read({ delayOf: () => 40_000 })).machines[3]?.talos).toEqual(running);
  });

  it('tells a refused connection and a stopped etcd from a slow etcd', async () => {
    const delayOf = (request: string) => (request === 'cp-3 etcdStatus' ? minutes(1) : 0);
    const { machines } = await read({ delayOf, dead: ['cp-1'], stopped: ['cp-2'] });
    expect(machines.slice(0, 3).map(({ etcd }) => etcd)).toEqual([
      { failure: 'refusal', silence: expect.any(String) as string },
      { failure: 'refusal', silence: mentioning('Waiting') },
      timedOut,
    ]);
  });
});
