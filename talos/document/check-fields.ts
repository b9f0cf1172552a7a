import { isMap, isScalar, isSeq, type Node, type Pair } from 'yaml';
import { type ConfigDocument, type ConfigProblem, isAbsent, join, textOf, titleOf } from './config-document.ts';
import { documentKinds, documentShape, fieldsOf } from './config-fields.ts';
import type { Shape } from './field-shape.ts';
import { isContractAtLeast, type TalosContract, talosContracts } from './talos-contract.ts';
import { formatProblem } from './value-formats.ts';

/**
 * Finds what would stop this Talos minor from decoding a document: unknown keys, mistyped values and unknown kinds. With
 * `values`, also text that its type cannot decode, such as a malformed address.
 */
export function checkFields(
  document: ConfigDocument,
  minor: TalosContract,
  depth: 'types' | 'values' = 'types',
): ConfigProblem[] {
  const problems: ConfigProblem[] = [];
  const refuse = (path: string, at: Node | null | undefined, message: string) => {
    const line = document.lineOf(at);
    problems.push({ document: titleOf(document), path, ...(line === undefined ? {} : { line }), message });
  };
  const shape = documentShape(minor, document.kind);
  if (shape !== undefined) {
    if (document.kind !== '' && document.apiVersion !== 'v1alpha1')
      refuse('apiVersion', document.root, 'must be v1alpha1');
    checkNode(document.root, shape, '', { minor, refuse, kind: depth === 'values' ? document.kind : undefined });
  } else {
    const since = talosContracts.find((other) => documentShape(other, document.kind) !== undefined);
    if (since !== undefined) refuse('', document.root, unsupportedKindMessage(document.kind, since, minor));
    else refuse('kind', document.root, unknownKindMessage(document, minor));
  }
  return problems;
}

const unsupportedKindMessage = (kind: string, since: TalosContract, minor: TalosContract): string =>
  isContractAtLeast(minor, since)
    ? `${kind} no longer exists in Talos ${minor}`
    : `${kind} requires Talos ${since}; this config is for ${minor}`;

function unknownKindMessage({ kind, apiVersion }: ConfigDocument, minor: TalosContract): string {
  if (apiVersion !== 'v1alpha1')
    return 'is not a Talos document; put Kubernetes objects in the Flux source or in an inline manifest';
  const similar = documentKinds(minor).filter(
    (one) => one.slice(0, 5).toLowerCase() === kind.slice(0, 5).toLowerCase(),
  );
  return `is unknown to Talos ${minor}${similar.length === 0 ? '' : `; similar kinds: ${similar.join(', ')}`}`;
}

interface Check {
  /** The document kind, if values are to be checked. */
  readonly kind: string | undefined;
  readonly minor: TalosContract;
  readonly refuse: (path: string, at: Node | null | undefined, message: string) => void;
}

function checkNode(node: Node | null, shape: Shape, path: string, check: Check): void {
  if (isAbsent(node) || (shape.kind === 'scalar' && shape.of === 'any')) return;
  if (shape.kind === 'list') {
    if (!isSeq(node)) check.refuse(path, node, 'must be a list');
    else
      for (const [index, item] of node.items.entries()) checkNode(item as Node, shape.item, `${path}[${index}]`, check);
  } else if (shape.kind === 'scalar') {
    checkScalar(node, shape, path, check);
  } else if (!isMap(node)) {
    check.refuse(path, node, 'must be a mapping');
  } else {
    checkMapping(node.items as Pair<Node, Node | null>[], shape, path, check);
  }
}

function checkMapping(
  pairs: readonly Pair<Node, Node | null>[],
  shape: Shape & { kind: 'mapping' | 'table' },
  path: string,
  check: Check,
): void {
  const fields = shape.kind === 'mapping' ? fieldsOf(check.minor, shape.type) : undefined;
  const seen = new Set<string>();
  for (const { key: keyNode, value } of pairs) {
    const key = textOf(keyNode);
    const here = join(path, key);
    if (seen.has(key)) check.refuse(here, keyNode, 'is defined twice');
    seen.add(key);
    const field = shape.kind === 'table' ? shape.item : (fields?.get(key) ?? fields?.get('*'));
    if (field === undefined) check.refuse(here, keyNode, `is unknown to Talos ${check.minor}`);
    else if (shape.kind === 'table' && shape.isArgs && isSeq(value)) {
      for (const [index, item] of value.items.entries()) checkNode(item as Node, field, `${here}[${index}]`, check);
    } else checkNode(value, field, here, check);
  }
}

const scalarFormats: Readonly<Record<string, { pattern: RegExp; must: string }>> = {
  int: { pattern: /^[-+]?(\d[\d_]*|0b[01_]+|0o?[0-7_]+|0x[\da-fA-F_]+)$/, must: 'must be an integer' },
  float: { pattern: /^[-+]?(\.\d+|\d+(\.\d*)?([eE][-+]?\d+)?|\.inf)$|^\.nan$/i, must: 'must be a number' },
  bool: { pattern: /^(true|false|y|n|yes|no|on|off)$/i, must: 'must be true or false' },
  duration: {
    pattern: /^[-+]?(\d+|(\d+(\.\d*)?(ns|us|µs|μs|ms|s|m|h))+)$/,
    must: 'must be a duration, such as 30s or 1h30m',
  },
};

function checkScalar(node: Node | null, shape: Shape & { kind: 'scalar' }, path: string, check: Check): void {
  if (!isScalar(node)) {
    check.refuse(path, node, 'must be a single value');
    return;
  }
  const form = shape.of === 'leaf' ? undefined : scalarFormats[shape.of];
  // Talos reads a quoted number or boolean as a string.
  const isQuoted = node.type !== 'PLAIN' && shape.of !== 'duration';
  if (form !== undefined && (isQuoted || !form.pattern.test(textOf(node)))) check.refuse(path, node, form.must);
  if (check.kind === undefined || !['leaf', 'enum', 'bytes'].includes(shape.of)) return;
  const problem = formatProblem(textOf(node), shape, `${check.kind}.${path}`);
  if (problem !== undefined) check.refuse(path, node, problem);
}
