import { diffPlatform, dig, fluxObjects, type KubeClient } from '../../../../cluster/index.ts';
import { defineFault } from '../../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../../core/plan/gate.ts';
import type { FluxSource, RackSpec } from '../../../../core/rack-spec/rack-spec.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';

const fluxDiffers = defineFault<{ differences: readonly string[] }>('agent/flux-differs', {
  kind: 'operator',
  exitCode: 3,
  title: ({ differences }) =>
    `The Flux configuration in the backup differs from the rack file: ${differences.slice(0, 10).join('; ')}`,
  state: () =>
    'etcd and Kubernetes are running. Flux and LINSTOR are paused, so no release is rolled back and nothing is pruned.',
  remedy: () =>
    'Fix the differences above (kubectl edit; rackwright platform diff shows the values), then run the same command again. If the backup is correct: rackwright recover --override flux-compared=REASON.',
});

/** The fields that determine what Flux applies. Everything else follows from them once the source is fetched again. */
const comparedFields = [
  ['source', 'url'],
  ...['branch', 'tag', 'semver', 'name', 'commit', 'digest'].map((key) => ['source', 'ref', key] as const),
  ['source', 'suspend'],
  ['kustomization', 'path'],
  ['kustomization', 'sourceRef', 'kind'],
  ['kustomization', 'sourceRef', 'name'],
  ['kustomization', 'suspend'],
] as const;

/**
 * Checks that the restored Flux configuration matches the rack file: the source, or the whole platform if there is no
 * source.
 */
export const fluxGate = (spec: RackSpec, kube: UseKube): Gate => ({
  id: 'flux-compared',
  title: 'The restored Flux configuration matches the rack file',
  async check(_found, signal) {
    if (spec.flux === undefined) return pass;
    const { source } = spec.flux;
    const differences = await kube((client) =>
      source === undefined ? comparePlatform(spec, client) : compareSource(source, client, signal),
    );
    return differences.length === 0 ? pass : stop(fluxDiffers({ differences }));
  },
});

async function compareSource(source: FluxSource, client: KubeClient, signal: AbortSignal): Promise<readonly string[]> {
  const differences: string[] = [];
  for (const [which, wanted] of Object.entries(fluxObjects(source))) {
    const { apiVersion, kind, metadata } = wanted;
    const restored = await client.get(apiVersion, kind, metadata.name, metadata.namespace, signal);
    if (restored === undefined) {
      differences.push(`the backup has no ${kind} ${metadata.name}`);
      continue;
    }
    for (const [, ...path] of comparedFields.filter(([of]) => of === which)) {
      const [is, should] = [restored, wanted].map((one) => formatValue(dig(one, 'spec', ...path)));
      if (is !== should) differences.push(`${path.join('.')} of ${kind} ${metadata.name} is ${is}, not ${should}`);
    }
  }
  return differences;
}

const formatValue = (value: unknown) => (value === undefined || value === false ? 'unset' : JSON.stringify(value));

const comparePlatform = async (spec: RackSpec, client: KubeClient) => [
  ...new Set(
    (await diffPlatform(spec, client)).map(
      ({ object, change }) => `${object} ${change === 'add' ? 'is missing' : 'differs'}`,
    ),
  ),
];
