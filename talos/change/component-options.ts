import { isMap, isSeq, type Node } from 'yaml';
import { nodeAt, textOf } from '../document/config-document.ts';
import { parseDocuments } from '../document/parse-documents.ts';
import { componentImagePaths } from './component-images.ts';

/** The options that a machine config adds to one Kubernetes component. */
export interface ComponentOptions {
  /** Flag names without the leading dashes. */
  readonly flags: readonly string[];
  /** Feature gate names, from the flag and from the component's config file. */
  readonly featureGates: readonly string[];
  readonly admissionPlugins: readonly string[];
}

/** Reads the options of a Kubernetes component, such as `kubelet`, from a machine config. */
export function componentOptionsIn(config: string, component: string): ComponentOptions {
  const { documents } = parseDocuments(config);
  const sections = componentImagePaths
    .filter(({ part }) => part === component)
    .flatMap(({ kind, path }) => {
      const root = documents.find((one) => one.kind === kind)?.root;
      return root === undefined ? [] : [(...keys: string[]) => nodeAt(root, ...path.slice(0, -1), ...keys)];
    });
  const listed = (flag: string) => sections.flatMap((at) => itemsOf(at('extraArgs', flag)));
  return {
    flags: sections.flatMap((at) => keysOf(at('extraArgs'))),
    featureGates: [
      ...listed('feature-gates').map((gate) => gate.replace(/^\w+:|\s*=.*/g, '')),
      ...sections.flatMap((at) => ['extraConfig', 'config'].flatMap((key) => keysOf(at(key, 'featureGates')))),
    ],
    admissionPlugins: [...listed('enable-admission-plugins'), ...listed('disable-admission-plugins')],
  };
}

const keysOf = (node: unknown): readonly string[] =>
  isMap(node) ? node.items.map(({ key }) => textOf(key as Node)) : [];

/** A flag's value is a comma-separated string, or a list of them. */
const itemsOf = (node: unknown): readonly string[] =>
  (isSeq(node) ? node.items : [node])
    .flatMap((one) => textOf(one as Node).split(','))
    .map((one) => one.trim())
    .filter((one) => one !== '');
