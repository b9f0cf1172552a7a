import { digText, layersWithoutVolumes, platformLayers } from '../../cluster/index.ts';
import { faultFrom } from '../../core/fault.ts';
import { wasClusterFound } from '../memory/found-cluster.ts';
import { volumeProvenStepId } from '../memory/rack-memory.ts';
import type { OpenRack } from './open-rack.ts';

/**
 * Records that volumes work if a cluster that was found running has a bound claim of the class that the platform waits
 * for. Only the journal of its install knows that they were tested.
 */
export async function detectVolumes({ journal, memory, cluster, options }: OpenRack): Promise<void> {
  if (memory.hasVolumes() || !wasClusterFound(journal)) return;
  const layers = platformLayers(options.rackFile.spec);
  if (layers.length === layersWithoutVolumes(layers).length) return;
  const claims = await cluster
    .kube((client) => client.list('v1', 'PersistentVolumeClaim', undefined, options.stop))
    .catch((thrown: unknown) => {
      if (faultFrom(thrown).kind === 'bug') throw thrown;
      return [];
    });
  const isProven = claims.some(
    (claim) =>
      digText(claim, 'spec', 'storageClassName') === 'replicated' && digText(claim, 'status', 'phase') === 'Bound',
  );
  if (isProven) await journal.append({ type: 'step.confirmed', step: volumeProvenStepId });
}
