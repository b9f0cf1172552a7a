import { type Component, selectComponents, storageNeeds, storageProblems } from '../../cluster/index.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';

interface Problem {
  readonly path: readonly (string | number)[];
  readonly message: string;
}

/** What `platform` says that cannot be: of itself, and together with the machines that are to carry it. */
export function platformProblems(spec: RackSpec): readonly Problem[] {
  const { components, problems: own } = selectComponents(spec.platform, spec.cluster.cni);
  const problems: Problem[] = [...own, ...storageProblems(spec, components)];
  if (spec.flux.source === undefined) problems.push(...withoutSource(spec, components));
  const { schematic, installer } = spec.talos;
  // An id or an installer of one's own may have anything built in.
  if (typeof schematic === 'string' || installer !== undefined) return problems;
  const built = schematic?.customization?.systemExtensions?.officialExtensions ?? [];
  const missing = components.flatMap(({ id, node }) =>
    (node?.extensions ?? [])
      .filter((extension) => !built.includes(extension))
      .map((extension) => ({ path: ['talos', 'schematic'], message: lacks(extension, id) })),
  );
  const forPools = storageNeeds(spec, components)
    .flatMap(({ extensions = [] }) => extensions.filter((extension) => !built.includes(extension)))
    .map((extension) => ({
      path: ['talos', 'schematic'],
      message: `lacks the extension ${extension}, which the pools need; allowed: it, under customization.systemExtensions.officialExtensions`,
    }));
  return [...problems, ...missing, ...forPools];
}

/** What `up` cannot install by itself: nothing at all, what is no chart, and what begins only once there are volumes. */
function withoutSource({ cluster }: RackSpec, components: readonly Component[]): Problem[] {
  const path = ['flux', 'source'];
  if (components.length === 0) {
    return [
      { path, message: 'is missing; allowed: a source, or a platform that `up` installs, such as profile: minimal' },
    ];
  }
  if (cluster.cni === 'none' && components.every(({ provides }) => provides !== 'network')) {
    return [
      { path, message: 'is missing, and nothing brings a pod network; allowed: a source, or cluster.cni: flannel' },
    ];
  }
  const own = components.find(({ manifest, needs = [] }) => manifest !== undefined || needs.includes('storage'));
  const what = `is missing, and only from a source can Flux install ${own?.id ?? ''}`;
  return own === undefined
    ? []
    : [{ path, message: `${what}; allowed: a source, or ${own.id} under platform.without` }];
}

const lacks = (extension: string, component: string) =>
  `lacks the extension ${extension}, which ${component} of the platform needs; allowed: ` +
  `customization: { systemExtensions: { officialExtensions: [${extension}] } }, or ${component} under platform.without`;
