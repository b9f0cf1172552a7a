import { awaitGate } from '../../../core/plan/await-gate.ts';
import type { Gate } from '../../../core/plan/gate.ts';
import type { Step } from '../../../core/plan/step.ts';
import { blocked } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { minutes } from '../../../core/values/millis.ts';

const patience: Millis = minutes(3);

/** Control planes that are just starting, as after a power cut, are given the time to find each other. Ends with the fault of the gate when they do. */
export function stayLeaderless(leaderless: Gate, clock: Pick<Clock, 'monotonic'>): Step {
  const step = awaitGate(leaderless, {
    id: 'etcd-stays-down',
    title: 'etcd does not come back by itself',
    after: [],
    timeout: minutes(10),
  });
  let since: Millis | undefined;
  return {
    ...step,
    async check(past, signal) {
      const verdict = await step.check(past, signal);
      since ??= clock.monotonic();
      return clock.monotonic() - since < patience
        ? blocked('most control planes run; they are given three minutes')
        : verdict;
    },
  };
}
