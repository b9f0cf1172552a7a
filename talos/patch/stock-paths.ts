const label = 'node.kubernetes.io/exclude-from-external-load-balancers';

/** Values that `talosctl gen config` writes and Rackwright may omit, by kind. Patches may assume that they exist. */
const stockPaths: Readonly<Record<string, readonly (readonly string[])[]>> = {
  '': [
    ['machine', 'nodeLabels', label],
    ['machine', 'registries'],
    ['machine', 'install', 'disk'],
    ['cluster', 'proxy', 'image'],
    ['cluster', 'discovery', 'registries', 'kubernetes', 'disabled'],
    ['cluster', 'discovery', 'registries', 'service', 'disabled'],
    ['cluster', 'discovery', 'registries', 'service', 'endpoint'],
  ],
  KubeNodeConfig: [
    ['labels', label],
    ['taints', 'node-role.kubernetes.io/control-plane'],
  ],
};

/** Whether a config made by talosctl has a value or section at this path. */
export const isStockPath = (kind: string, path: readonly string[]): boolean =>
  (stockPaths[kind] ?? []).some((stock) => path.every((key, at) => stock[at] === key));
