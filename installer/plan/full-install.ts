import { resolve } from 'node:path';
import {
  isCozystack,
  layersWithoutVolumes,
  platformLayers,
  registrySecrets,
  servedAt,
  withEgress,
} from '../../cluster/index.ts';
import type { Plan } from '../../core/plan/step.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { installDeps } from './install-deps.ts';
import { type InstallDeps, installPlan } from './install-plan.ts';
import { readFluxManifest } from './read-flux-manifest.ts';
import { readFluxSecrets } from './read-flux-secrets.ts';
import { withVerifyTitles } from './with-verify-titles.ts';

/**
 * Returns the builder of the full install plan, the only one that reads the Flux manifest. Faults: see
 * `readFluxManifest`.
 */
export async function fullInstall({ options, ports, memory, run }: OpenRack): Promise<(deps: InstallDeps) => Plan> {
  const { spec } = options.rackFile;
  const { flux } = spec;
  const manifest =
    flux === undefined
      ? []
      : [
          ...withEgress(
            await readFluxManifest({ spec, path: resolve(options.directory, flux.manifest) }, ports.files),
            spec,
          ),
          ...(isCozystack(spec) ? [] : registrySecrets(spec)),
          ...(await readFluxSecrets({ directory: options.directory, file: flux.secretsFile }, ports.files)),
        ];
  return (deps) => withVerifyTitles(installPlan(deps, { manifest, run, hasVolumes: memory.hasVolumes() }), memory);
}

const temporarySourceNote =
  ', whose temporary source is no longer served: set flux.source to a permanent one and run this command again';

const namesDataDisks = ({ machines, classes = {} }: RackSpec): boolean =>
  [...machines, ...Object.values(classes)].some(({ storage = [] }) => storage.length > 0);

function layersWaitingForVolumes({ memory, options }: Pick<OpenRack, 'memory' | 'options'>): number {
  const layers = platformLayers(options.rackFile.spec);
  return memory.hasVolumes() ? 0 : layers.length - layersWithoutVolumes(layers).length;
}

/** Whether the platform needs volumes, none has been seen to work yet, and the rack file has data disks. */
export const waitsForPools = (rack: Pick<OpenRack, 'memory' | 'options'>): boolean =>
  namesDataDisks(rack.options.rackFile.spec) && layersWaitingForVolumes(rack) > 0;

/**
 * The final message of a full install, and the next command. A platform that is waiting for volumes needs a storage
 * pool first.
 */
export function handOffOutcome(rack: Pick<OpenRack, 'accessFiles' | 'memory' | 'options'>) {
  const { accessFiles, options } = rack;
  const { file, spec } = options.rackFile;
  const open = layersWaitingForVolumes(rack);
  // One of the waiting layers is the volume gate itself.
  const lacking =
    open > 0 && !namesDataDisks(spec)
      ? '; no disks for volumes'
      : open > 1
        ? `; ${open === 1 ? '1 layer is' : `${open} layers are`} waiting for volumes`
        : '';
  return {
    done:
      spec.flux === undefined
        ? `Kubernetes is running${spec.cluster.cni === 'none' ? '; the rack file installs no CNI' : ''}`
        : `handed off to ${isCozystack(spec) ? 'Cozystack' : 'Flux'}${servedAt(spec.flux.source) === undefined ? '' : temporarySourceNote}${lacking}`,
    next: waitsForPools(rack)
      ? `rackwright storage apply ${file}`
      : `kubectl --kubeconfig ${accessFiles.kubeconfig} get nodes`,
  };
}

/** The install plan before discovery. It tells which steps exist, but not what they would do. */
export const unpreparedPlan = async (open: OpenRack): Promise<Plan> => (await fullInstall(open))(installDeps(open));
