import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { readUnreadyFlux } from '../catalog/flux/read-unready-flux.ts';
import { isCozystack } from '../cozystack/cozystack-package.ts';
import { readCozystack } from '../cozystack/read-cozystack.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import { evaluatePlatform, type LayerState } from './evaluate-platform.ts';
import { layersWithoutVolumes, platformLayers } from './layers.ts';
import { readLayer } from './read-layer.ts';

/** Reads the state of every platform layer from the cluster, most severe first. */
export async function readPlatform(
  spec: RackSpec,
  client: Pick<KubeClient, 'get' | 'list'>,
  signal?: AbortSignal,
): Promise<readonly LayerState[]> {
  if (isCozystack(spec)) {
    const { layers, readings } = await readCozystack(client, signal);
    return evaluatePlatform(layers, readings);
  }
  const isFollowed = spec.flux?.source !== undefined;
  // Without a Flux source, only the layers that `up` applied exist.
  const layers = isFollowed ? platformLayers(spec) : layersWithoutVolumes(platformLayers(spec));
  const read = layers.map(async (one) => [one.id, await readLayer(one, client, { isFollowed }, signal)] as const);
  const states = evaluatePlatform(layers, new Map(await Promise.all(read)));
  return [...(await readUnreadyFlux(client, signal)), ...states];
}
