import type { PlatformSettings } from '../../core/rack-spec/keys/platform.ts';
import { catalog } from './catalog.ts';
import type { Component } from './component.ts';
import { versionOf, withVersion } from './component-version.ts';
import { profiles } from './profiles.ts';

/** An invalid `platform` setting, with its path in the rack file. */
export interface PlatformProblem {
  readonly path: readonly (string | number)[];
  readonly message: string;
}

export interface SelectedPlatform {
  /** In dependency order. */
  readonly components: readonly Component[];
  readonly problems: readonly PlatformProblem[];
}

/** Selects the components of a rack file with their dependencies, and reports conflicting settings. */
export function selectComponents(platform: PlatformSettings | undefined, cni: 'none' | 'flannel'): SelectedPlatform {
  if (platform === undefined || platform.profile === 'cozystack') return { components: [], problems: [] };
  const problems: PlatformProblem[] = [];
  const refuse = (path: readonly (string | number)[], message: string) =>
    problems.push({ path: ['platform', ...path], message });
  const known = (id: string, path: readonly (string | number)[]) => {
    if (find(id) !== undefined) return true;
    refuse(path, `unknown component ${id}; allowed: ${catalog.map((one) => one.id).join(', ')}`);
    return false;
  };
  for (const id of Object.keys(platform.values)) known(id, ['values', id]);
  problems.push(...versionProblems(platform));
  const left = new Map(platform.without.map((id, at) => [id, at]));
  for (const [id, at] of left) known(id, ['without', at]);

  const selected = new Set<string>();
  const select = (id: string, neededBy?: string) => {
    const at = left.get(id);
    if (at !== undefined) {
      if (neededBy !== undefined) refuse(['without', at], `${neededBy} needs ${id}; allowed: exclude both or neither`);
      return;
    }
    const component = find(id);
    if (component === undefined || selected.has(id)) return;
    selected.add(id);
    for (const need of component.needs ?? []) select(need, id);
    if (component.provides !== undefined) select(component.provides);
  };
  for (const id of profiles[platform.profile]) if (!isLeftOut(id, platform)) select(id);
  for (const [at, id] of platform.with.entries()) {
    if (left.has(id)) refuse(['with', at], `${id} is also listed in platform.without; allowed: one of the two`);
    else if (known(id, ['with', at])) select(id);
  }

  const components = sortByDependency(
    catalog.filter(({ id }) => selected.has(id)).map((one) => withVersion(one, platform.versions?.[one.id])),
  );
  const network = components.find(({ provides }) => provides === 'network');
  if (network !== undefined && cni !== 'none') {
    const allowed = `allowed: cluster.cni: none, or ${network.id} under platform.without`;
    refuse([], `installs the CNI ${network.id}, but cluster.cni is ${cni}; ${allowed}`);
  }
  const storageConsumer = components.find(({ needs = [] }) => needs.includes('storage'));
  if (storageConsumer !== undefined && components.every(({ provides }) => provides !== 'storage')) {
    refuse(
      [],
      `${storageConsumer.id} needs storage, but no component provides it; allowed: linstor under platform.with`,
    );
  }
  return { components, problems };
}

function versionProblems({ versions = {} }: PlatformSettings): readonly PlatformProblem[] {
  const allowed = catalog.filter((one) => versionOf(one) !== undefined).map(({ id }) => id);
  return Object.keys(versions)
    .filter((id) => !allowed.includes(id))
    .map((id) => ({
      path: ['platform', 'versions', id],
      message: `${id} has no version that can be set; allowed: ${allowed.join(', ')}`,
    }));
}

function isLeftOut(id: string, { without }: PlatformSettings): boolean {
  const { isOptional = false, needs = [] } = find(id) ?? {};
  return isOptional && needs.some((need) => without.includes(need));
}

const find = (id: string) => catalog.find((one) => one.id === id);

/** Lists the components that must be ready before this one. For a gate, those are all that provide it. */
export const needsOf = (component: Component, among: readonly Component[]): readonly string[] => [
  ...(component.needs ?? []),
  ...(component.after ?? []).filter((id) => among.some((one) => one.id === id)),
  ...among.flatMap(({ id, provides }) => (provides === component.id ? [id] : [])),
];

/** Sorts by dependency and otherwise keeps the order. A cycle is a bug in the catalog. */
function sortByDependency(components: readonly Component[]): readonly Component[] {
  const placed: Component[] = [];
  let left = components;
  while (left.length > 0) {
    const isFree = (one: Component) => needsOf(one, components).every((id) => left.every((other) => other.id !== id));
    const free = left.filter(isFree);
    if (free.length === 0) throw new Error(`dependency cycle: ${left.map(({ id }) => id).join(', ')}`);
    placed.push(...free);
    left = left.filter((one) => !free.includes(one));
  }
  return placed;
}
