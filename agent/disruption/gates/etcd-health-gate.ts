import { defineFault } from '../../../core/fault.ts';
import { type Gate, pass, stop, wait } from '../../../core/plan/gate.ts';
import type { Clock } from '../../../core/ports.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import { scaleTimeout } from '../../../core/values/timeout-scale.ts';
import type { EtcdCluster } from '../../../rack/access/etcd-cluster.ts';

const etcdUnhealthy = defineFault<{ problems: readonly string[]; what: string }>('installer/etcd-unhealthy', {
  kind: 'operator',
  exitCode: 3,
  title: ({ problems }) => `etcd is not healthy: ${problems.join('; ')}`,
  state: ({ what }) => `${what} was not started: a cluster that has already lost a member could lose quorum.`,
  remedy: () => 'Fix the problems above, then run the same command again.',
});

/**
 * How long problems are tolerated before the gate stops, so that a reboot or a leader election does not fail the run.
 */
const unhealthyTimeout: Millis = seconds(60);

export interface EtcdHealthGateOptions {
  /** The operation that the gate protects, named in the fault. */
  readonly what: string;
  readonly queryEtcd: (signal: AbortSignal) => Promise<EtcdCluster>;
  readonly clock: Pick<Clock, 'monotonic'>;
}

/**
 * Requires all etcd members to be reachable, agree on the membership, have a leader and vote. After the timeout it
 * stops and lists every problem.
 */
export function etcdHealthGate({ what, queryEtcd, clock }: EtcdHealthGateOptions): Gate {
  let unhealthySince: Millis | undefined;
  return {
    id: 'etcd-health',
    title: 'All etcd members are healthy',
    hint: 'Run rackwright recover to diagnose and repair the member.',
    async check(_found, signal) {
      const { members, problems } = await queryEtcd(signal);
      if (members.length > 0 && problems.length === 0) {
        unhealthySince = undefined;
        return pass;
      }
      unhealthySince ??= clock.monotonic();
      const isTimedOut = clock.monotonic() - unhealthySince >= scaleTimeout(unhealthyTimeout);
      return isTimedOut ? stop(etcdUnhealthy({ problems, what })) : wait(problems.join('; '));
    },
  };
}
