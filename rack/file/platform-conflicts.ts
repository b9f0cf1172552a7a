import { dig, isCozystack, nodeNeeds, selectComponents } from '../../cluster/index.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type OwnParts, ownParts } from '../../talos/index.ts';
import { createdFiles, withPlatformPatches } from './platform/platform-patches.ts';

/** Where the operator's patches would have Talos do on these machines what the platform does. Each once. */
export function platformConflicts(spec: RackSpec, machines: readonly MachineSpec[]): readonly string[] {
  if (spec.platform === undefined) return [];
  const patched = withPlatformPatches(spec);
  const parts = machines.map((machine) => ownParts(patched, machine));
  return [...new Set(parts.flatMap((own) => [...networkConflicts(spec, own), ...fileConflicts(spec, own)]))];
}

function networkConflicts(spec: RackSpec, { hasPodNetwork, hasProxy }: OwnParts): string[] {
  const { components } = selectComponents(spec.platform, spec.cluster.cni);
  if (!isCozystack(spec) && components.every(({ provides }) => provides !== 'network')) return [];
  const routes = String(dig(spec.platform?.values, 'cilium', 'kubeProxyReplacement')) !== 'false';
  return [
    ...(hasPodNetwork ? ['brings the pod network, and a patch has Talos bring one, too; allowed: one of the two'] : []),
    ...(hasProxy && routes
      ? ['routes Services by Cilium, and a patch turns kube-proxy on; allowed: one of the two']
      : []),
  ];
}

const settingsIn = (text: string) => text.match(/\S+ *= *\S+/g) ?? [];
const tight = (text: string) => text.replaceAll(' ', '');

/** Talos does not get through its boot with a file that is created twice. */
const fileConflicts = (spec: RackSpec, { files }: OwnParts): string[] =>
  nodeNeeds(spec)
    .flatMap(({ config }) => createdFiles(config))
    .flatMap(({ path, content }) => {
      const [only, ...more] = files.filter((one) => one.path === path);
      const settings = settingsIn(content);
      return more.length === 0 && settings.every((one) => tight(only?.content ?? '').includes(tight(one)))
        ? []
        : `needs ${path}, which a patch writes, too; allowed: one such file, under patches.all, with ${settings.join(' and ')}`;
    });
