import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { PlatformProblem } from '../catalog/select-components.ts';

/** Lists the rack file settings that Cozystack would reject or silently ignore. */
export function cozystackProblems({ cluster, flux, platform }: RackSpec): readonly PlatformProblem[] {
  const { values = {}, serviceAddresses = [], source } = platform ?? {};
  const rows: readonly (readonly [isWrong: boolean, path: string, message: string])[] = [
    [cluster.cni !== 'none', 'cluster.cni', 'Cozystack installs its own CNI; allowed: none'],
    [
      cluster.dnsDomain !== 'cozy.local',
      'cluster.dnsDomain',
      'some Cozystack charts hard-code the cluster domain; allowed: cozy.local',
    ],
    [flux?.source !== undefined, 'flux.source', 'Cozystack runs its own Flux for its packages; allowed: no source'],
    [
      source !== undefined,
      'platform.source',
      'Cozystack has a single source; allowed: --platform-source-url in its manifest',
    ],
    [
      serviceAddresses.length > 0,
      'platform.serviceAddresses',
      'Cozystack creates no address pool from these; allowed: publishing.externalIPs in its values',
    ],
    [
      Object.keys(values).some((id) => id !== 'cozystack'),
      'platform.values',
      'Cozystack has a single set of values; allowed: cozystack',
    ],
    [platform?.versions !== undefined, 'platform.versions', 'Cozystack selects its own versions; allowed: none'],
  ];
  return rows.filter(([isWrong]) => isWrong).map(([, path, message]) => ({ path: path.split('.'), message }));
}
