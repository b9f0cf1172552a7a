import type { Millis } from '../../core/values/millis.ts';
import type { Approval } from '../../rack/run/approve-plan.ts';
import type { RackOptions } from '../../rack/run/open-rack.ts';
import type { UpgradePolicy } from './upgrade-policy.ts';

export interface UpgradeOptions extends RackOptions, UpgradePolicy {
  /** Machine names from the rack file. Empty means all machines. */
  readonly only: readonly string[];
  /** `--stage`: only pre-pull the installer. */
  readonly isStaged: boolean;
  /**
   * `--through`: the intermediate releases for a target more than one minor ahead. If absent, such an upgrade is
   * refused.
   */
  readonly through: readonly string[] | undefined;
  readonly approval: Approval;
  /** How long to wait for machines to respond before planning. */
  readonly answerTimeout: Millis;
}
