import { isMap } from 'yaml';
import { componentImagePaths, setAt } from '../../change/component-images.ts';
import { type ConfigDocument, identityOf, nodeAt, textOf } from '../../document/config-document.ts';

/** Sections that the minimal base creates for a value that is then taken from the live config. */
const preservedSections = [
  ['machine', 'install'],
  ...componentImagePaths.filter(({ kind }) => kind === '').map(({ path }) => path.slice(0, -1)),
];

/** Machine types of early Talos versions. A machine keeps its own, but `init` would bootstrap etcd at a new install. */
export const legacyRoles: Readonly<Record<string, string>> = { init: 'controlplane', join: 'worker' };

/** Removes the differences that a minimal base would introduce into a live config without changing its meaning. */
export function fitToLive(live: readonly ConfigDocument[], wanted: readonly ConfigDocument[]): ConfigDocument[] {
  const [before, after] = [live, wanted].map((documents) => documents.find(({ kind }) => kind === '')?.root);
  if (before !== undefined && after !== undefined) {
    for (const path of preservedSections) {
      const section = nodeAt(after, ...path);
      if (isMap(section) && section.items.length === 0 && nodeAt(before, ...path) === undefined)
        setAt(after, path, undefined);
    }
    const type = nodeAt(before, 'machine', 'type');
    if (legacyRoles[textOf(type)] === textOf(nodeAt(after, 'machine', 'type'))) setAt(after, ['machine', 'type'], type);
  }
  // Talos' own diff reports a different order of documents as a change.
  const order = live.map(identityOf);
  const rankOf = (document: ConfigDocument) => order.indexOf(identityOf(document)) + 1 || order.length + 1;
  return wanted.toSorted((one, other) => rankOf(one) - rankOf(other));
}

/** Whether a config has the section that holds a component's image. */
export const hasComponent = (documents: readonly ConfigDocument[], component: string): boolean =>
  componentImagePaths.some(
    ({ kind, path, part }) =>
      part === component && documents.some((one) => one.kind === kind && nodeAt(one.root, ...path.slice(0, -1))),
  );
