import type { Gate } from '../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { componentImagesIn, withComponentImages } from '../../../talos/index.ts';
import { readConfig } from '../../status/drift/read-config.ts';
import { componentStepId, type KubernetesComponent, reasonNotRunning, releaseOf } from './kubernetes-component.ts';
import type { KubernetesDeps } from './kubernetes-deps.ts';

export interface ComponentUpgrade {
  readonly entry: MachineSpec;
  readonly part: KubernetesComponent;
  readonly image: string;
}

/**
 * Upgrades one Kubernetes component on one machine. Only that image is changed in the machine config, whatever its
 * origin; Talos then restarts the component. Idempotent.
 */
export function upgradeComponent(
  { entry, part, image }: ComponentUpgrade,
  { cluster, find, recordConfig }: Pick<KubernetesDeps, 'cluster' | 'find' | 'recordConfig'>,
  gates: readonly Gate[],
): Step {
  const { name } = entry;
  return defineStep<string>({
    id: componentStepId(part, name),
    title: `Upgrade ${part} on ${name} to ${releaseOf(image)}`,
    machine: name,
    after: [],
    timeout: minutes(15),
    gates,
    async check(_past, signal) {
      const { mode, stage } = await find(entry, signal);
      if (mode === 'maintenance') return blocked('is in maintenance mode and not part of the cluster');
      if (stage !== 'running') return blocked(stage);
      const config = await cluster.talos(entry, (client) => readConfig(client, { signal }));
      if (config === undefined) return blocked('machine config not available yet');
      const has = componentImagesIn(config)[part];
      if (has !== image)
        return todo(`configured with ${has ?? 'the default image of its Talos version'}`, { found: config });
      const problem = await reasonNotRunning(part, image, { entry, cluster, signal });
      return problem === undefined ? done : blocked(problem.reason);
    },
    async apply(running, signal) {
      const config = withComponentImages(running, { [part]: image });
      await recordConfig(name, { config, running, isPart: true });
      await cluster.talos(entry, (client) => client.applyConfiguration({ config, mode: 'NO_REBOOT' }, { signal }));
    },
  });
}
