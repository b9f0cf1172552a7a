import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { isInSubnet } from '../../core/values/ipv4.ts';

type Mirror = NonNullable<RackSpec['registries']>['mirrors'][string];

/** `registry`: the one that is replaced, or `*`. */
export type ImageMirror = Mirror & { readonly registry: string };

/**
 * The mirrors of the machines, as far as tenants reach them. The network of the machines stays closed to them: who could push to a
 * mirror there would choose what the machines run.
 */
export const mirrorsForTenants = ({ registries, network }: RackSpec): readonly ImageMirror[] =>
  Object.entries(registries?.mirrors ?? {}).flatMap(([registry, mirror]) => {
    const endpoints = mirror.endpoints.filter((url) => !isInSubnet(URL.parse(url)?.hostname ?? '', network.subnet));
    return endpoints.length === 0 ? [] : { ...mirror, registry, endpoints };
  });
