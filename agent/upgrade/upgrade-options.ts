import type { Millis } from '../../core/values/millis.ts';
import type { Approval } from '../../rack/run/approve-plan.ts';
import type { RackOptions } from '../../rack/run/open-rack.ts';
import type { UpgradePolicy } from './upgrade-policy.ts';

export interface UpgradeOptions extends RackOptions, UpgradePolicy {
  /** Names in the rack file; none: all machines. */
  readonly only: readonly string[];
  /** Only fetch what the upgrade needs, and touch no machine otherwise. */
  readonly isStaged: boolean;
  /** Releases on the way to one that is more than a minor ahead; absent: such a way is refused. */
  readonly through: readonly string[] | undefined;
  readonly approval: Approval;
  /** How long machines may take to answer before the plan is made. */
  readonly answerTimeout: Millis;
}
