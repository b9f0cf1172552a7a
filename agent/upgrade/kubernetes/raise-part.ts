import type { Gate } from '../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { imagesIn, withImages } from '../../../talos/index.ts';
import { readConfig } from '../../status/drift/read-running.ts';
import { type KubernetesPart, partStepId, reasonNotRunning, releaseOf } from './kubernetes-part.ts';
import type { KubernetesDeps } from './kubernetes-site.ts';

export interface PartToRaise {
  readonly entry: MachineSpec;
  readonly part: KubernetesPart;
  readonly image: string;
}

/**
 * A part of Kubernetes runs from its image on one machine. Of the machine's config only that image is changed, whoever wrote the rest; Talos
 * ends the old process and starts the new one. May be done again at any time.
 */
export function raisePart(
  { entry, part, image }: PartToRaise,
  { cluster, find, keepConfig }: Pick<KubernetesDeps, 'cluster' | 'find' | 'keepConfig'>,
  gates: readonly Gate[],
): Step {
  const { name } = entry;
  return defineStep<string>({
    id: partStepId(part, name),
    title: `${part} of ${name} runs ${releaseOf(image)}`,
    machine: name,
    after: [],
    timeout: minutes(15),
    gates,
    async check(_past, signal) {
      const { mode, stage } = await find(entry, signal);
      if (mode === 'maintenance') return blocked('is in maintenance mode, and no machine of the cluster');
      if (stage !== 'running') return blocked(stage);
      const config = await cluster.talos(entry, (client) => readConfig(client, { signal }));
      if (config === undefined) return blocked('does not show its config yet');
      const has = imagesIn(config)[part];
      if (has !== image) return todo(`is to run from ${has ?? 'what its Talos chooses'}`, { found: config });
      const problem = await reasonNotRunning(part, image, { entry, cluster, signal });
      return problem === undefined ? done : blocked(problem.reason);
    },
    async apply(running, signal) {
      const config = withImages(running, { [part]: image });
      await keepConfig(name, { config, running, isPart: true });
      await cluster.talos(entry, (client) => client.applyConfiguration({ config, mode: 'NO_REBOOT' }, { signal }));
    },
  });
}
