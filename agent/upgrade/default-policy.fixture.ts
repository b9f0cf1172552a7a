import { minutes } from '../../core/values/millis.ts';
import { strictDisruptionPolicy } from '../disruption/gates/disruption-policy.ts';
import type { UpgradePace } from './rollout/upgrade-pace.ts';
import type { ConfigPolicy, KubernetesPolicy, UpgradePolicy } from './upgrade-policy.ts';

/** The policy of `rackwright upgrade` without flags, except for the given pace. */
export const defaultPolicy = (pace: Partial<UpgradePace> = {}): UpgradePolicy & ConfigPolicy & KubernetesPolicy => ({
  ...strictDisruptionPolicy,
  retry: [],
  overwriteBecause: undefined,
  deprecatedBecause: undefined,
  pace: { canary: undefined, workers: { count: 1 }, soak: minutes(0), window: undefined, ...pace },
});
