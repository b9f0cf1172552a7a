import { awaitGate } from '../../../core/plan/await-gate.ts';
import type { Gate } from '../../../core/plan/gate.ts';
import type { Step } from '../../../core/plan/step.ts';
import { blocked } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { minutes } from '../../../core/values/millis.ts';

const electionGracePeriod: Millis = minutes(3);

/**
 * Step that gives booting control planes time to find each other, as after a power cut. Fails with the gate's fault if
 * they elect a leader.
 */
export function confirmLeaderless(leaderless: Gate, clock: Pick<Clock, 'monotonic'>): Step {
  const step = awaitGate(leaderless, {
    id: 'etcd-stays-down',
    title: 'Confirm that etcd does not recover by itself',
    after: [],
    timeout: minutes(10),
  });
  let since: Millis | undefined;
  return {
    ...step,
    async check(past, signal) {
      const verdict = await step.check(past, signal);
      since ??= clock.monotonic();
      return clock.monotonic() - since < electionGracePeriod
        ? blocked('most control planes are running; waiting 3 minutes for quorum')
        : verdict;
    },
  };
}
