import { resolve } from 'node:path';
import { isCozystack, layersWithoutVolumes, platformLayers, servedAt } from '../../cluster/index.ts';
import type { Plan } from '../../core/plan/step.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { type InstallSite, installPlan } from './install-plan.ts';
import { openSite } from './install-site.ts';
import { readFluxManifest } from './read-flux-manifest.ts';

/** The steps of a whole install, which alone reads Flux' manifest. Faults as of `readFluxManifest`. */
export async function wholeInstall({ options, ports, memory, run }: OpenRack): Promise<(deps: InstallSite) => Plan> {
  const { spec } = options.rackFile;
  const path = resolve(options.directory, spec.flux.manifest);
  const manifest = await readFluxManifest({ spec, path }, ports.files);
  return (deps) => installPlan(deps, { manifest, run, hasVolumes: memory.hasVolumes() });
}

const untilMoved = ', whose source is no longer served: name a lasting one as flux.source, and run this again';

const namesDataDisks = ({ machines, classes = {} }: RackSpec): boolean =>
  [...machines, ...Object.values(classes)].some(({ storage = [] }) => storage.length > 0);

function layersThatWait({ memory, options }: Pick<OpenRack, 'memory' | 'options'>): number {
  const layers = platformLayers(options.rackFile.spec);
  return memory.hasVolumes() ? 0 : layers.length - layersWithoutVolumes(layers).length;
}

/** The platform needs volumes, none was seen to work so far, and the rack file has disks for them. */
export const waitsForPools = (rack: Pick<OpenRack, 'memory' | 'options'>): boolean =>
  namesDataDisks(rack.options.rackFile.spec) && layersThatWait(rack) > 0;

/** How a whole install ends, and what to do next: a platform that waits for volumes goes on only with a pool for them. */
export function handedOff(rack: Pick<OpenRack, 'accessFiles' | 'memory' | 'options'>) {
  const { accessFiles, options } = rack;
  const { file, spec } = options.rackFile;
  const open = layersThatWait(rack);
  // One of them is the gate itself.
  const lacking =
    open > 0 && !namesDataDisks(spec) ? '; no disks for volumes' : open > 1 ? `; ${open} layers wait for volumes` : '';
  return {
    done: `handed off to ${isCozystack(spec) ? 'Cozystack' : 'Flux'}${servedAt(spec.flux.source) === undefined ? '' : untilMoved}${lacking}`,
    next: waitsForPools(rack)
      ? `rackwright storage apply ${file}`
      : `kubectl --kubeconfig ${accessFiles.kubeconfig} get nodes`,
  };
}

/** The same as they are known before machines are: which steps there are, not what they would do. */
export const unpreparedPlan = async (open: OpenRack): Promise<Plan> => (await wholeInstall(open))(openSite(open));
