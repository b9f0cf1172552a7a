import { subnetsOf } from '../../core/rack-spec/rack-network.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { isInSubnet } from '../../core/values/ipv4.ts';

type Mirror = NonNullable<RackSpec['registries']>['mirrors'][string];

/** `registry` is the mirrored registry, or `*`. */
export type ImageMirror = Mirror & { readonly registry: string };

/**
 * Lists the registry mirrors that tenants can reach. The machine network is closed to tenants, because push access to a
 * mirror there would control what the machines run.
 */
export const mirrorsForTenants = ({ registries, network }: RackSpec): readonly ImageMirror[] =>
  Object.entries(registries?.mirrors ?? {}).flatMap(([registry, mirror]) => {
    const endpoints = mirror.endpoints.filter(
      (url) => !subnetsOf({ network }).some(({ subnet }) => isInSubnet(URL.parse(url)?.hostname ?? '', subnet)),
    );
    return endpoints.length === 0 ? [] : { ...mirror, registry, endpoints };
  });
