import { done, type Step, todo } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';

/**
 * Step that records the machine as removed: it no longer counts as installed, may be deleted from the rack file, and is
 * not network-booted until the operator confirms that its disk is wiped. Runs before removal from etcd and Kubernetes,
 * so that the machine cannot return unnoticed.
 */
export function quarantineMachine(
  name: string,
  { isNoted, note, after }: { isNoted: () => boolean; note: () => Promise<void>; after: readonly string[] },
): Step {
  return {
    id: `quarantine/${name}`,
    title: `Quarantine ${name}`,
    machine: name,
    after,
    timeout: minutes(1),
    check: async () => (isNoted() ? done : todo('is recorded as installed')),
    apply: note,
  };
}
