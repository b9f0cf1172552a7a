import { isMap, type YAMLMap } from 'yaml';
import { setAt } from '../change/component-images.ts';
import type { MachineConfigRequest } from '../config/machine-config-request.ts';
import { legacyRoles } from '../config/minimal/fit-to-live.ts';
import { isSameValue } from '../config/minimal/is-same-value.ts';
import { kindsOf, putAt } from '../config/minimal/minimal-base.ts';
import { type OwnedValue, ownedValues } from '../config/minimal/owned-values.ts';
import { hostnamePlaces, readTexts } from '../config/patches/read-settings.ts';
import { placeholderDisk } from '../config/placeholder-request.ts';
import { type ConfigDocument, nodeAt, textOf } from '../document/config-document.ts';
import { documentShape } from '../document/config-fields.ts';
import { parseDocuments } from '../document/parse-documents.ts';
import { contractOf } from '../document/talos-contract.ts';
import { buildDocument, buildNode } from '../document-builder/build-document.ts';
import { tidyNode } from './patch-nodes.ts';

/** Returns the patch that turns a machine's minimal base into its live config. It may contain secrets. */
export function residualPatch(
  config: string,
  given: Pick<MachineConfigRequest, 'spec' | 'machine' | 'secrets'>,
): ConfigDocument[] {
  const minor = contractOf(given.spec.talos.version);
  const live = parseDocuments(config).documents;
  const documents = live.map(({ apiVersion, kind, name, root }) => ({
    ...buildDocument({ apiVersion, kind, name }),
    root: tidyNode(root, documentShape(minor, kind), minor) as ConfigDocument['root'],
  }));
  const keepsHostname = readTexts(live, hostnamePlaces).length === 0;
  const request = { ...given, keepsHostname, installDisk: placeholderDisk, link: '' };
  for (const owned of ownedValues(request, kindsOf(live))) {
    const [original, root] = [live, documents].map((all) => all.find(({ kind }) => kind === owned.kind)?.root);
    if (original !== undefined && root !== undefined) subtract(root, original, owned);
  }
  return documents;
}

function subtract(root: YAMLMap, original: YAMLMap, { path, value, fixedBy, changedBy }: OwnedValue): void {
  const found = nodeAt(original, ...path);
  if (found === undefined) {
    const absent = path.findIndex((_, at) => nodeAt(original, ...path.slice(0, at + 1)) === undefined);
    if (changedBy === undefined) putAt(root, path.slice(0, absent + 1), buildNode({ $patch: 'delete' }));
    return;
  }
  // The rack file has the disk and the image that are in use, and not those that the install asked for.
  const isReplaced = changedBy === 'install' ? fixedBy !== undefined : legacyRoles[textOf(found)] === value;
  const repository = changedBy === 'upgrade' ? repositoryOf(textOf(found)) : undefined;
  if (
    isReplaced ||
    isSameValue(found, value) ||
    (repository !== undefined && repository === repositoryOf(String(value)))
  )
    removeWithEmptyParents(root, path);
  else if (repository !== undefined) setAt(root, path, buildNode(repository));
}

/** Returns an image without its tag, if the tag is nothing but a Kubernetes version. */
export const repositoryOf = (image: string): string | undefined => /^(.+):v\d+\.\d+\.\d+$/.exec(image)?.[1];

function removeWithEmptyParents(root: YAMLMap, path: readonly string[]): void {
  setAt(root, path, undefined);
  const parent = path.length > 1 ? nodeAt(root, ...path.slice(0, -1)) : undefined;
  if (isMap(parent) && parent.items.length === 0) removeWithEmptyParents(root, path.slice(0, -1));
}
