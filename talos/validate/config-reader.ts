import { isMap, isSeq, type Node } from 'yaml';
import {
  type ConfigDocument,
  type ConfigProblem,
  isAbsent,
  nodeAt,
  pairOf,
  textOf,
  titleOf,
  valueOf,
} from '../document/config-document.ts';
import type { TalosContract } from '../document/talos-contract.ts';

/** Reads one config document by paths such as `machine.ca.key`, and collects problems. */
export interface ConfigReader {
  readonly minor: TalosContract;
  /** Whether the path exists and is not null. */
  has(path: string): boolean;
  /** Returns the text of a scalar, or an empty string. */
  text(path: string): string;
  isTrue(path: string): boolean;
  isFalse(path: string): boolean;
  /** Returns the key and path of each child of a list or mapping. */
  below(path: string): readonly { readonly key: string; readonly path: string }[];
  refuse(path: string, message: string): void;
}

export function readerOf(document: ConfigDocument, minor: TalosContract, problems: ConfigProblem[]): ConfigReader {
  const find = (path: string): Node | undefined => {
    let node: Node | undefined = document.root;
    for (const step of stepsOf(path)) {
      if (typeof step === 'number') node = isSeq(node) ? (node.items[step] as Node | undefined) : undefined;
      else node = isMap(node) ? valueOf(node, step) : undefined;
    }
    return isAbsent(node) ? undefined : node;
  };
  /** Returns the line of a path, or of its nearest existing ancestor. */
  const lineAt = (path: string): number | undefined => {
    for (let rest = path; rest !== ''; rest = rest.replace(/(^|\.)[^.[]*$|\[\d+\]$/, '')) {
      const node = find(rest);
      if (node !== undefined) return document.lineOf(keyOf(document.root, rest) ?? node);
    }
    return document.lineOf(document.root);
  };
  return {
    minor,
    has: (path) => find(path) !== undefined,
    text: (path) => textOf(find(path)),
    isTrue: (path) => /^(true|y|yes|on)$/i.test(textOf(find(path))),
    isFalse: (path) => /^(false|n|no|off)$/i.test(textOf(find(path))),
    below: (path) => {
      const node = find(path);
      if (isSeq(node)) return node.items.map((_, index) => ({ key: String(index), path: `${path}[${index}]` }));
      if (!isMap(node)) return [];
      return node.items.map(({ key }) => ({ key: textOf(key), path: `${path}."${textOf(key)}"` }));
    },
    refuse: (path, message) => {
      const line = lineAt(path);
      problems.push({
        document: titleOf(document),
        path: path.replaceAll('"', ''),
        ...(line === undefined ? {} : { line }),
        message,
      });
    },
  };
}

/** Returns the key node of a path. Its line is reported, since a mapping value starts on the next one. */
function keyOf(root: Node, path: string): Node | undefined {
  const keys = path.split('.');
  const last = keys.pop() ?? '';
  const holder = isMap(root) && !/[[\]"]/.test(path) ? (keys.length === 0 ? root : nodeAt(root, ...keys)) : undefined;
  const pair = isMap(holder) ? pairOf(holder, last) : undefined;
  return pair?.key as Node | undefined;
}

const parsedPaths = new Map<string, readonly (string | number)[]>();
const maxParsedPaths = 10_000;

/** Splits a path into keys and list indexes. The same few paths are read for every machine, so they are cached. */
function stepsOf(path: string): readonly (string | number)[] {
  let steps = parsedPaths.get(path);
  if (steps === undefined) {
    steps = [...path.matchAll(/(?:^|\.)((?:"[^"]*"|[^.[\]"])+)|\[(\d+)\]/g)].map(([, key = '', index]) =>
      index === undefined ? key.replace(/^"(.*)"$/s, '$1') : Number(index),
    );
    if (parsedPaths.size >= maxParsedPaths) parsedPaths.clear();
    parsedPaths.set(path, steps);
  }
  return steps;
}
