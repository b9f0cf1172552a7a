import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { SettingsSite } from '../config/settings-site.ts';
import type { UpgradePace } from '../rollout/upgrade-pace.ts';
import type { DeprecatedWish } from './deprecated-gate.ts';

/** What an upgrade of Kubernetes reaches out to. */
export type KubernetesSite = Pick<
  SettingsSite,
  'spec' | 'cluster' | 'claim' | 'find' | 'askEtcd' | 'clock' | 'keepConfig' | 'backup' | 'window' | 'soak'
> & {
  /** All that are installed, whatever machines are asked for. */
  readonly controlPlanes: readonly MachineSpec[];
  /** Whether a step was started, and nobody has seen how that ended. */
  readonly isOpen: (step: string) => boolean;
} & Pick<UpgradePace, 'canary'> &
  Pick<DeprecatedWish, 'deprecatedBecause'>;
