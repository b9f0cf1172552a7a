import { isMap, isScalar, isSeq, type Node, Scalar, YAMLSeq } from 'yaml';
import { type ConfigValue, configValues } from '../diff/config-values.ts';
import { type ConfigDocument, join, nodeAt, textOf } from '../document/config-document.ts';
import type { TalosContract } from '../document/talos-contract.ts';
import { buildNode } from '../document-builder/build-document.ts';
import { escapeVariables } from '../patch/fill-variables.ts';
import { renderDocuments } from '../patch/patch-documents.ts';
import type { Patch } from './hoist-patches.ts';
import { entriesOf, mapOf } from './patch-nodes.ts';

/** Secret values by variable name. */
export type Variables = Map<string, string>;

/**
 * Renders a patch that is safe to commit: each secret is replaced by `${NAME}` and added to `variables`. Returns
 * `undefined` if the patch is empty.
 */
export function renderPatch(patch: Patch, minor: TalosContract, variables: Variables): string | undefined {
  const documents = patch
    .filter(({ root }) => root.items.length > 0)
    .map((document) => ({ ...document, root: withVariables(document, minor, variables) }));
  return documents.length === 0 ? undefined : renderDocuments(documents);
}

function withVariables(document: ConfigDocument, minor: TalosContract, variables: Variables): ConfigDocument['root'] {
  const values = configValues(document, minor);
  const walk = (node: Node, path: string, keys: readonly string[], parent?: Node): Node => {
    if (isSeq(node)) {
      const items = node.items.map((item, at) => walk(item as Node, `${path}[${at}]`, keys));
      return Object.assign(new YAMLSeq(), { items });
    }
    if (isMap(node))
      return node.has('$patch')
        ? node
        : mapOf(entriesOf(node).map(([key, value]) => [key, walk(value, join(path, key), [...keys, key], node)]));
    const [text, value] = [textOf(node), values.get(path)];
    if (value !== undefined && mustEncrypt(value, path, parent)) {
      const name = variableFor(
        text,
        [document.kind, document.name, ...keys.slice(document.kind === '' ? 1 : 0)],
        variables,
      );
      const isPlain = isScalar(node) && node.type === 'PLAIN';
      return Object.assign(new Scalar(`\${${name}}`), { type: isPlain ? Scalar.PLAIN : Scalar.QUOTE_DOUBLE });
    }
    const escaped = escapeVariables(text, `/${keys.join('/')}`);
    return escaped === text ? node : buildNode(escaped);
  };
  return walk(document.root, '', []) as ConfigDocument['root'];
}

/** Settings of the container runtime, LVM and NFS, which operators edit and which rarely hold a secret. */
const settingsFiles = /^\/etc\/(cri\/|lvm\/|nfsmount\.conf$)/;

/** Files, manifests and environment variables count as secrets, because a password in one cannot be recognized. */
function mustEncrypt({ text, isCredential, isSecret }: ConfigValue, path: string, parent: Node | undefined): boolean {
  if (/^(true|false|)$/.test(text)) return false;
  if (isCredential || !isSecret) return isCredential;
  if (/^(machine\.pods|pod|configuration)\b/.test(path)) return /\.env\[\d+\]\.value$|\.(args|command)\[/.test(path);
  return !(isMap(parent) && settingsFiles.test(textOf(nodeAt(parent, 'path'))));
}

/** Names a variable after the place of its value. Equal values at one place share it. */
function variableFor(text: string, words: readonly string[], variables: Variables): string {
  const stem = words
    .join(' ')
    .replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .toUpperCase()
    .split(/[^A-Z0-9]+/)
    .filter((word) => word !== '' && word !== 'CONFIG')
    .join('_');
  for (let count = 1; ; count += 1) {
    // The prefix keeps unrelated environment variables, which take precedence, from replacing it.
    const name = `SECRET_${stem}${count === 1 ? '' : `_${count}`}`;
    if ((variables.get(name) ?? text) !== text) continue;
    variables.set(name, text);
    return name;
  }
}
