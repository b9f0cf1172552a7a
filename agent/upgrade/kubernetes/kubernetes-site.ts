import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { SettingsDeps } from '../config/settings-site.ts';

/** What an upgrade of Kubernetes reaches out to. */
export interface KubernetesDeps extends SettingsDeps {
  /** All that are installed, whatever machines are asked for. */
  readonly controlPlanes: readonly MachineSpec[];
  /** Whether a step was started, and nobody has seen how that ended. */
  readonly isOpen: (step: string) => boolean;
}
