import { dig, isCozystack, nodeRequirements, selectComponents } from '../../cluster/index.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type BuiltInComponents } from '../../talos/index.ts';
import { createdFiles } from './platform/platform-patches.ts';

/** Lists, without duplicates, where the operator's patches make Talos do something that the platform also does. */
export function platformConflicts(spec: RackSpec, parts: readonly BuiltInComponents[]): readonly string[] {
  if (spec.platform === undefined) return [];
  return [...new Set(parts.flatMap((own) => [...networkConflicts(spec, own), ...fileConflicts(spec, own)]))];
}

function networkConflicts(spec: RackSpec, { hasPodNetwork, hasProxy }: BuiltInComponents): string[] {
  const { components } = selectComponents(spec.platform, spec.cluster.cni);
  if (!isCozystack(spec) && components.every(({ provides }) => provides !== 'network')) return [];
  const replacesKubeProxy = String(dig(spec.platform?.values, 'cilium', 'kubeProxyReplacement')) !== 'false';
  return [
    ...(hasPodNetwork ? ['installs a CNI, but a patch also enables the Talos CNI; allowed: one of the two'] : []),
    ...(hasProxy && replacesKubeProxy && spec.cluster.kubeProxy !== true
      ? ['replaces kube-proxy with Cilium, but a patch enables kube-proxy; allowed: one of the two']
      : []),
  ];
}

const settingsIn = (text: string) => text.match(/\S+ *= *\S+/g) ?? [];
const withoutSpaces = (text: string) => text.replaceAll(' ', '');

/** Finds files that both the platform and a patch create. Talos fails to boot if a file is created twice. */
const fileConflicts = (spec: RackSpec, { files }: BuiltInComponents): string[] =>
  nodeRequirements(spec)
    .flatMap(({ config }) => createdFiles(config))
    .flatMap(({ path, content }) => {
      const [only, ...more] = files.filter((one) => one.path === path);
      const settings = settingsIn(content);
      return more.length === 0 &&
        settings.every((one) => withoutSpaces(only?.content ?? '').includes(withoutSpaces(one)))
        ? []
        : `needs ${path}, which a patch also writes; allowed: one such file, under patches.all, with ${settings.join(' and ')}`;
    });
