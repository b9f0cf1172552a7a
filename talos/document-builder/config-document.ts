import type { z } from 'zod';
import { defineFault } from '../../core/fault.ts';
import { isContractAtLeast, type TalosContract } from '../document/talos-contract.ts';
import type { DocumentKind } from './document-kind.ts';
import { kubernetesKinds } from './kubernetes-kinds.ts';
import { networkKinds } from './network-kinds.ts';
import { nodeKinds } from './node-kinds.ts';
import { storageKinds } from './storage-kinds.ts';

/** The document kinds that Rackwright can generate, each with its schema and minimum Talos version. */
export const documentKinds = { ...networkKinds, ...storageKinds, ...nodeKinds, ...kubernetesKinds };

export type DocumentKindName = keyof typeof documentKinds;
export type DocumentFields<Name extends DocumentKindName> = z.input<(typeof documentKinds)[Name]['schema']>;

/** One config document as plain values. The main document has no kind, and unknown kinds are allowed. */
export type PlainDocument = Readonly<Record<string, unknown>>;

const tooNew = defineFault<{ kind: string; contract: TalosContract; what: readonly string[] }>(
  'talos/document-too-new',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ kind, contract, what }) => `${kind} is not supported by Talos ${contract}: ${what.join(', ')}`,
    state: () => 'No machine config was generated or applied.',
    remedy: () => 'Remove the setting, or use a Talos version that supports it.',
  },
);

const malformed = defineFault<{ kind: string; problems: readonly string[] }>('talos/document-malformed', {
  kind: 'operator',
  exitCode: 4,
  title: ({ kind, problems }) => `Cannot generate ${kind}: ${problems.join('; ')}`,
  state: () => 'No machine config was generated or applied.',
  remedy: () => 'Fix the listed fields.',
});

/**
 * Builds a document for a contract. Throws `talos/document-too-new` if the kind or a field is newer than the contract,
 * and `talos/document-malformed` if the fields do not match the schema.
 */
export function configDocument<Name extends DocumentKindName>(
  contract: TalosContract,
  kind: Name,
  fields: DocumentFields<Name>,
): PlainDocument {
  const { schema } = documentKinds[kind];
  const read = schema.safeParse(fields);
  if (!read.success) {
    const problems = read.error.issues.map(({ path, message }) => `${path.join('.') || 'the document'}: ${message}`);
    throw malformed({ kind, problems });
  }
  const what = newerThan(contract, kind, fields);
  if (what.length > 0) throw tooNew({ kind, contract, what });
  return { apiVersion: 'v1alpha1', kind, ...fields };
}

/** Lists the parts of a document that are too new for the contract, each with the version that it requires. */
function newerThan(contract: TalosContract, kind: DocumentKindName, fields: object): string[] {
  const { since, fieldsSince }: DocumentKind = documentKinds[kind];
  if (!isContractAtLeast(contract, since)) return [`the kind requires ${since}`];
  return Object.entries(fieldsSince)
    .filter(([path, fieldSince]) => !isContractAtLeast(contract, fieldSince) && hasPath(fields, path))
    .map(([path, fieldSince]) => `${path} requires ${fieldSince}`);
}

/** Whether a value exists at the path, in any item of the lists along it. */
function hasPath(node: unknown, path: string): boolean {
  if (Array.isArray(node)) return node.some((item) => hasPath(item, path));
  const [, key = '', rest] = /^([^.=]+)(?:[.=](.+))?$/.exec(path) ?? [];
  if (typeof node !== 'object' || node === null) return node === path;
  const value = (node as Record<string, unknown>)[key];
  return rest === undefined ? value !== undefined : hasPath(value, rest);
}
