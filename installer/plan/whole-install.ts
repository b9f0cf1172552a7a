import { resolve } from 'node:path';
import { isCozystack, layersWithoutVolumes, platformLayers, servedAt } from '../../cluster/index.ts';
import type { Plan } from '../../core/plan/step.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { type InstallSite, installPlan } from './install-plan.ts';
import { openSite } from './install-site.ts';
import { readFluxManifest } from './read-flux-manifest.ts';

/** The steps of a whole install, which alone reads Flux' manifest. Faults as of `readFluxManifest`. */
export async function wholeInstall({ options, ports, memory, run }: OpenRack): Promise<(site: InstallSite) => Plan> {
  const { spec } = options.rackFile;
  const path = resolve(options.directory, spec.flux.manifest);
  const manifest = await readFluxManifest({ spec, path }, ports.files);
  return (site) => installPlan(site, { manifest, run, hasVolumes: memory.hasVolumes() });
}

const untilMoved = ', whose source is no longer served: name a lasting one as flux.source, and run this again';

/** How a whole install ends, and what to do next: a platform that waits for volumes goes on only with a pool for them. */
export function handedOff({ accessFiles, memory, options }: Pick<OpenRack, 'accessFiles' | 'memory' | 'options'>) {
  const { file, spec } = options.rackFile;
  const hasDataDisks = [...spec.machines, ...Object.values(spec.classes ?? {})].some(
    ({ storage = [] }) => storage.length > 0,
  );
  const layers = platformLayers(spec);
  const open = memory.hasVolumes() ? 0 : layers.length - layersWithoutVolumes(layers).length;
  const isWaiting = hasDataDisks && open > 0;
  // One of them is the gate itself.
  const lacking =
    open > 0 && !hasDataDisks ? '; no disks for volumes' : open > 1 ? `; ${open} layers wait for volumes` : '';
  return {
    done: `handed off to ${isCozystack(spec) ? 'Cozystack' : 'Flux'}${servedAt(spec.flux.source) === undefined ? '' : untilMoved}${lacking}`,
    next: isWaiting ? `rackwright storage apply ${file}` : `kubectl --kubeconfig ${accessFiles.kubeconfig} get nodes`,
  };
}

/** The same as they are known before machines are: which steps there are, not what they would do. */
export const unpreparedPlan = async (open: OpenRack): Promise<Plan> => (await wholeInstall(open))(openSite(open));
