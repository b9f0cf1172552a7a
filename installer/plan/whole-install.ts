import { resolve } from 'node:path';
import { isCozystack, platformLayers, servedAt } from '../../cluster/index.ts';
import type { Plan } from '../../core/plan/step.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { type InstallSite, installPlan } from './install-plan.ts';
import { openSite } from './install-site.ts';
import { readFluxManifest } from './read-flux-manifest.ts';

/** The steps of a whole install, which alone reads Flux' manifest. Faults as of `readFluxManifest`. */
export async function wholeInstall({ options, ports, run }: OpenRack): Promise<(site: InstallSite) => Plan> {
  const { spec } = options.rackFile;
  const path = resolve(options.directory, spec.flux.manifest);
  const manifest = await readFluxManifest({ spec, path }, ports.files);
  return (site) => installPlan(site, { manifest, run });
}

const untilMoved = ', whose source is no longer served: name a lasting one as flux.source, and run this again';

/** How a whole install ends, and what to do next: a platform that waits for volumes goes on only with a pool for them. */
export function handedOff({ accessFiles, options: { rackFile } }: Pick<OpenRack, 'accessFiles' | 'options'>) {
  const { file, spec } = rackFile;
  const hasDataDisks = [...spec.machines, ...Object.values(spec.classes ?? {})].some(
    ({ storage = [] }) => storage.length > 0,
  );
  const hasStorage = platformLayers(spec).some(({ id }) => id === 'storage');
  const isWaiting = hasDataDisks && hasStorage;
  const lacking = hasStorage && !hasDataDisks ? '; no disks for volumes' : '';
  return {
    done: `handed off to ${isCozystack(spec) ? 'Cozystack' : 'Flux'}${servedAt(spec.flux.source) === undefined ? '' : untilMoved}${lacking}`,
    next: isWaiting ? `rackwright storage apply ${file}` : `kubectl --kubeconfig ${accessFiles.kubeconfig} get nodes`,
  };
}

/** The same as they are known before machines are: which steps there are, not what they would do. */
export const unpreparedPlan = async (open: OpenRack): Promise<Plan> => (await wholeInstall(open))(openSite(open));
