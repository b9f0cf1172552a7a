import { faultFrom } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { resolveLinks } from '../../../rack/machines/matching/resolve-links.ts';
import { type ComponentImages, componentImagesIn, renderDesiredConfig } from '../../../talos/index.ts';
import { readConfig } from '../../status/drift/read-config.ts';
import { componentStepId, controlPlaneComponents, reasonNotRunning } from './kubernetes-component.ts';
import type { KubernetesDeps } from './kubernetes-deps.ts';

/** A machine's Kubernetes images, compared with the rack file. */
export interface KubernetesState {
  readonly observation: TalosObservation;
  readonly config: string;
  /** The images in its machine config. */
  readonly has: ComponentImages;
  /** The target images of the components that do not run them yet. */
  readonly wanted: ComponentImages;
}

/**
 * Reads a machine's Kubernetes images and compares them with the rack file. Returns the reason as a string if the
 * machine cannot accept a config yet.
 */
export async function inspectKubernetes(
  entry: MachineSpec,
  { spec, secrets, random, find, cluster, isOpen }: KubernetesDeps,
  signal: AbortSignal,
): Promise<KubernetesState | string> {
  const observation = await find(entry, signal);
  const { mode, stage } = observation;
  if (mode === 'maintenance') return 'is in maintenance mode and not part of the cluster';
  if (stage !== 'running') return stage;
  const config = await cluster.talos(entry, (client) => readConfig(client, { signal }));
  if (config === undefined) return 'machine config not available yet';
  const has = componentImagesIn(config);
  const { images } = renderDesiredConfig(
    config,
    { spec, machine: entry, secrets, ...resolveLinks(entry, observation) },
    random,
  );
  const wanted: Record<string, string> = {};
  for (const part of [...(entry.role === 'controlplane' ? controlPlaneComponents : []), 'kubelet'] as const) {
    const image = images[part];
    if (image === undefined) continue;
    const isOld = async () => (await reasonNotRunning(part, image, { entry, cluster, signal }))?.kind === 'old';
    // A component that an earlier run never saw ready is not done just because it reports the right version.
    if (has[part] !== image || isOpen(componentStepId(part, entry.name)) || (await isOld().catch(isUnreachable)))
      wanted[part] = image;
  }
  return { observation, config, has, wanted };
}

/** Treats an unreachable component as not upgraded, since it may still be starting. Rethrows other errors. */
function isUnreachable(thrown: unknown): true {
  const fault = faultFrom(thrown);
  if (fault.kind !== 'environment') throw fault;
  return true;
}
