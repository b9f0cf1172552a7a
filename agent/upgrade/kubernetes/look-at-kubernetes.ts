import { faultFrom } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { chooseLinks } from '../../../rack/machines/choosing/choose-link.ts';
import { imagesIn, type PartImages, wantConfig } from '../../../talos/index.ts';
import { readConfig } from '../../status/drift/read-running.ts';
import { controlPlaneParts, partStepId, reasonNotRunning } from './kubernetes-part.ts';
import type { KubernetesDeps } from './kubernetes-site.ts';

/** What one machine has of Kubernetes, beside what the rack file wants. */
export interface KubernetesLook {
  readonly observation: TalosObservation;
  /** In its config. */
  readonly has: PartImages;
  /** Of the parts that do not run from them yet. */
  readonly wanted: PartImages;
}

/** Looks at one machine; gives the reason, in words, while it cannot be told anything. */
export async function lookAtKubernetes(
  entry: MachineSpec,
  { spec, secrets, random, find, cluster, isOpen }: KubernetesDeps,
  signal: AbortSignal,
): Promise<KubernetesLook | string> {
  const observation = await find(entry, signal);
  const { mode, stage } = observation;
  if (mode === 'maintenance') return 'is in maintenance mode, and no machine of the cluster';
  if (stage !== 'running') return stage;
  const config = await cluster.talos(entry, (client) => readConfig(client, { signal }));
  if (config === undefined) return 'does not show its config yet';
  const has = imagesIn(config);
  const { images } = wantConfig(config, { spec, machine: entry, secrets, ...chooseLinks(entry, observation) }, random);
  const wanted: Record<string, string> = {};
  for (const part of [...(entry.role === 'controlplane' ? controlPlaneParts : []), 'kubelet'] as const) {
    const image = images[part];
    if (image === undefined) continue;
    const isOld = async () => (await reasonNotRunning(part, image, { entry, cluster, signal }))?.kind === 'old';
    // What an earlier run has not seen ready is not done for saying the right release.
    if (has[part] !== image || isOpen(partStepId(part, entry.name)) || (await isOld().catch(isNoAnswer)))
      wanted[part] = image;
  }
  return { observation, has, wanted };
}

/** Who does not answer may still be about to start; whatever else went wrong is thrown on. */
function isNoAnswer(thrown: unknown): true {
  const fault = faultFrom(thrown);
  if (fault.kind !== 'environment') throw fault;
  return true;
}
