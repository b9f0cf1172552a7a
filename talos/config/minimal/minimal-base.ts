import { isMap, type Node, YAMLMap } from 'yaml';
import { setAt } from '../../change/component-images.ts';
import { type ConfigDocument, nodeAt, textOf } from '../../document/config-document.ts';
import { contractOf, isContractAtLeast } from '../../document/talos-contract.ts';
import { buildDocument, buildNode } from '../../document-builder/build-document.ts';
import { configDocument } from '../../document-builder/config-document.ts';
import type { ConfigPatch } from '../../patch/apply-patches.ts';
import { parsePatch } from '../../patch/parse-patch.ts';
import { legacyInterfaces } from '../documents/legacy-interfaces.ts';
import { linkDocuments } from '../documents/link-documents.ts';
import { planLinks } from '../documents/plan-links.ts';
import type { MachineConfigRequest } from '../machine-config-request.ts';
import { linkPlaces, readTexts } from '../patches/read-settings.ts';
import { type HasKind, ownedValues } from './owned-values.ts';

/** Builds what the patches of a rack with `configBase: minimal` are applied to. A value that they set is left to them. */
export function minimalBase(request: MachineConfigRequest, patches: readonly ConfigPatch[]): ConfigDocument[] {
  const patched = patches.flatMap(({ text }) => {
    const parsed = parsePatch(text);
    return 'documents' in parsed ? parsed.documents : [];
  });
  const main = buildDocument({});
  const documents = [main];
  for (const { kind, path, value, changedBy } of ownedValues(request, kindsOf(patched))) {
    const isPatched = patched.some((one) => one.kind === kind && isValue(nodeAt(one.root, ...path)));
    if (isPatched || changedBy === 'install') continue;
    if (!documents.some((one) => one.kind === kind)) documents.push(buildDocument({ apiVersion: 'v1alpha1', kind }));
    putAt((documents.find((one) => one.kind === kind) ?? main).root, path, buildNode(value));
  }
  return [...documents, ...addLinks(main.root, request, patched)];
}

/**
 * Completes a patched minimal base, by editing it. The install settings are added last, because a patch of their
 * document would clear its disk selector.
 */
export function completeMinimalConfig(documents: readonly ConfigDocument[], request: MachineConfigRequest): void {
  for (const { kind, path, value, changedBy } of ownedValues(request, kindsOf(documents))) {
    const root = documents.find((one) => one.kind === kind)?.root;
    if (root === undefined || value === null) continue;
    const found = nodeAt(root, ...path);
    if (changedBy === 'install' && found === undefined) putAt(root, path, buildNode(value));
    // An image without a tag, such as one in a private registry, follows kubernetes.version.
    if (changedBy === 'upgrade' && found !== undefined && !/:[^/]*$/.test(textOf(found)))
      putAt(root, path, buildNode(`${textOf(found)}:${request.spec.kubernetes.version}`));
  }
  // A generated hostname changes with every install, so new machines get their name instead.
  const hostname = documents.find(({ kind }) => kind === 'HostnameConfig')?.root;
  if (hostname !== undefined && nodeAt(hostname, 'hostname') && textOf(nodeAt(hostname, 'auto')) === 'stable')
    setAt(hostname, ['auto'], buildNode('off'));
}

export const kindsOf =
  (documents: readonly ConfigDocument[]): HasKind =>
  (kind) =>
    documents.some((one) => one.kind === kind);

/** Sets a value, and creates the mappings above it. */
export function putAt(root: YAMLMap, path: readonly string[], value: Node): void {
  for (let depth = 1; depth < path.length; depth += 1) {
    const parent = nodeAt(root, ...path.slice(0, depth));
    if (isMap(parent)) parent.flow = false;
    else setAt(root, path.slice(0, depth), new YAMLMap());
  }
  root.flow = false;
  setAt(root, path, value);
}

const isValue = (node: Node | undefined): boolean => node !== undefined && !(isMap(node) && node.has('$patch'));

/**
 * Generates the links of a machine whose patches give it no address, such as one that is added after the adoption.
 * Plain DHCP is Talos' default and needs none. Edits `main`, and returns further documents.
 */
function addLinks(main: YAMLMap, request: MachineConfigRequest, patched: readonly ConfigDocument[]): ConfigDocument[] {
  const { dhcp, ...others } = request.machine.network ?? {};
  const isPlainDhcp = dhcp === true && Object.keys(others).length === 0;
  if (isPlainDhcp || readTexts(patched, linkPlaces.addresses).length > 0) return [];
  const hasVip = readTexts(patched, linkPlaces.vips).length > 0;
  const links = planLinks(request).map(({ vip, ...link }) => (hasVip || vip === undefined ? link : { ...link, vip }));
  const minor = contractOf(request.spec.talos.version);
  if (!isContractAtLeast(minor, 'v1.12') || readTexts(patched, ['machine.network.interfaces']).length > 0) {
    putAt(main, ['machine', 'network', 'interfaces'], buildNode(legacyInterfaces(links)));
    return [];
  }
  return links
    .flatMap((link) => [
      ...linkDocuments(minor, link),
      ...('vip' in link ? [configDocument(minor, 'Layer2VIPConfig', { name: link.vip, link: link.name })] : []),
    ])
    .map(buildDocument);
}
