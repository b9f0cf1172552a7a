import { minutes } from '../../core/values/millis.ts';
import { noAllowances } from '../disruption/gates/allowances.ts';
import type { UpgradePace } from './rollout/upgrade-pace.ts';
import type { KubernetesPolicy, SettingsPolicy, UpgradePolicy } from './upgrade-policy.ts';

/** The policy of `rackwright upgrade` without flags, except for the given pace. */
export const defaultPolicy = (pace: Partial<UpgradePace> = {}): UpgradePolicy & SettingsPolicy & KubernetesPolicy => ({
  ...noAllowances,
  retry: [],
  overwriteBecause: undefined,
  deprecatedBecause: undefined,
  pace: { canary: undefined, workers: { count: 1 }, soak: minutes(0), window: undefined, ...pace },
});
