import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ConfigDeps } from '../config/config-deps.ts';

/** The clients and journal queries that a Kubernetes upgrade uses. The operator's flags are in `KubernetesPolicy`. */
export interface KubernetesDeps extends ConfigDeps {
  /** All installed control planes, regardless of `--machine`. */
  readonly controlPlanes: readonly MachineSpec[];
  /** Whether a step was started and its outcome is unknown. */
  readonly isOpen: (step: string) => boolean;
}
