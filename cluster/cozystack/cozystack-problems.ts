import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { PlatformProblem } from '../catalog/select-components.ts';

/** What a rack file says that Cozystack would fail on, or would silently leave undone. */
export function cozystackProblems({ cluster, flux, platform }: RackSpec): readonly PlatformProblem[] {
  const { values = {}, serviceAddresses = [], source } = platform ?? {};
  const rows: readonly (readonly [isWrong: boolean, path: string, message: string])[] = [
    [cluster.cni !== 'none', 'cluster.cni', 'Cozystack brings a pod network; allowed: none'],
    [
      cluster.dnsDomain !== 'cozy.local',
      'cluster.dnsDomain',
      'some charts of Cozystack know no other; allowed: cozy.local',
    ],
    [flux.source !== undefined, 'flux.source', 'the Flux of Cozystack follows its packages; allowed: no source'],
    [
      source !== undefined,
      'platform.source',
      'Cozystack has one source; allowed: --platform-source-url in its manifest',
    ],
    [
      serviceAddresses.length > 0,
      'platform.serviceAddresses',
      'Cozystack makes no pool of them; allowed: publishing.externalIPs of its values',
    ],
    [
      Object.keys(values).some((id) => id !== 'cozystack'),
      'platform.values',
      'Cozystack has one set of values; allowed: cozystack',
    ],
  ];
  return rows.filter(([isWrong]) => isWrong).map(([, path, message]) => ({ path: path.split('.'), message }));
}
