import type { DisruptionPolicy } from '../disruption/gates/disruption-policy.ts';
import type { UpgradePace } from './rollout/upgrade-pace.ts';

/** The operator's flags that the steps and gates of a Talos upgrade read. */
export interface UpgradePolicy extends DisruptionPolicy {
  readonly pace: UpgradePace;
  /** `--retry`: ids of the steps that may run again, such as the upgrade of a machine that fell back. */
  readonly retry: readonly string[];
}

/** The operator's flags that the steps and gates of a machine config rollout read. */
export interface ConfigPolicy extends DisruptionPolicy {
  readonly pace: UpgradePace;
  /** `--overwrite-edits`: the reason for overwriting values that were changed outside Rackwright. */
  readonly overwriteBecause: string | undefined;
}

/** The operator's flags that the steps and gates of a Kubernetes upgrade read. */
export interface KubernetesPolicy {
  readonly pace: UpgradePace;
  /** `--deprecated-apis`: the reason for upgrading although an API that the new version removes was used. */
  readonly deprecatedBecause: string | undefined;
}
