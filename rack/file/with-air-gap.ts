import { registryPortOf } from '../../core/rack-spec/air-gap.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { RackFile } from './parse-rack-file.ts';

/** The repository of Flux's source in the registry of an air-gapped rack. */
export const fluxSourceRepository = 'flux/source';

/** `platform.source` for the charts and manifests of a bundle that is served at `host`. */
export const bundledPlatformSource = (host: string): NonNullable<NonNullable<RackSpec['platform']>['source']> => ({
  charts: `oci://${host}/charts`,
  manifests: `http://${host}/files`,
  insecure: true,
});

/**
 * Points the platform and an OCI source of an air-gapped rack at the registry on its control planes. Flux takes one
 * address and ignores the nodes' mirrors, so it gets the VIP, or without one the first control plane.
 */
export function withAirGap(rackFile: RackFile): RackFile {
  const { spec } = rackFile;
  if (spec.airGap === undefined || rackFile.upstream !== undefined) return rackFile;
  const { platform, flux, network, machines } = spec;
  const address = network.vip ?? machines.find(({ role }) => role === 'controlplane')?.address ?? spec.airGap.address;
  const host = `${address}:${registryPortOf(spec)}`;
  const local: Partial<RackSpec> = {
    ...(platform && { platform: { ...platform, source: bundledPlatformSource(host) } }),
    ...(flux?.source?.kind === 'OCIRepository' &&
      !flux.source.served && {
        flux: {
          ...flux,
          source: {
            kind: 'OCIRepository',
            url: `oci://${host}/${fluxSourceRepository}`,
            tag: flux.source.tag,
            path: flux.source.path,
            insecure: true,
          },
        },
      }),
  };
  return { ...rackFile, spec: { ...spec, ...local }, upstream: { platform, flux } };
}

/** The spec as it is written, whose sources a bundle is filled from. */
export const upstreamSpecOf = ({ spec, upstream }: Pick<RackFile, 'spec' | 'upstream'>): RackSpec => ({
  ...spec,
  ...upstream,
});
