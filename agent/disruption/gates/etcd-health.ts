import { defineFault } from '../../../core/fault.ts';
import { type Gate, pass, stop, wait } from '../../../core/plan/gate.ts';
import type { Clock } from '../../../core/ports.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import type { EtcdCluster } from '../../../rack/access/etcd-cluster.ts';

const etcdUnhealthy = defineFault<{ problems: readonly string[]; what: string }>('installer/etcd-unhealthy', {
  kind: 'operator',
  exitCode: 3,
  title: ({ problems }) => `etcd is not healthy: ${problems.join('; ')}`,
  state: ({ what }) => `${what} was not started: a cluster that has lost a member already could lose its majority.`,
  remedy: () => 'Mend what is named, and run the same command again.',
});

/** A machine that reboots, or a leader that changes, is no reason to refuse: it is looked at again for this long. */
const patience: Millis = seconds(60);

export interface EtcdHealth {
  /** What comes after it, for the fault. */
  readonly what: string;
  readonly ask: (signal: AbortSignal) => Promise<EtcdCluster>;
  readonly clock: Pick<Clock, 'monotonic'>;
}

/** All members of etcd answer, agree, have a leader and vote. Stops, with all that is wrong, when that does not come. */
export function etcdHealthGate({ what, ask, clock }: EtcdHealth): Gate {
  let unhealthySince: Millis | undefined;
  return {
    id: 'etcd-health',
    title: 'all members of etcd are well',
    hint: 'rackwright recover tells what ails a member, and what mends it.',
    async check(_found, signal) {
      const { members, problems } = await ask(signal);
      if (members.length > 0 && problems.length === 0) {
        unhealthySince = undefined;
        return pass;
      }
      unhealthySince ??= clock.monotonic();
      const isLong = clock.monotonic() - unhealthySince >= patience;
      return isLong ? stop(etcdUnhealthy({ problems, what })) : wait(problems.join('; '));
    },
  };
}
