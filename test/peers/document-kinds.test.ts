import { isDeepStrictEqual } from 'node:util';
import { beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { renderConfigText } from '../../talos/config/render-config-text.ts';
import { isContractAtLeast, type TalosContract } from '../../talos/document/talos-contract.ts';
import {
  configDocument,
  type DocumentFields,
  type DocumentKindName,
  documentKinds,
  type PlainDocument,
} from '../../talos/document-builder/config-document.ts';
import type { DocumentKind } from '../../talos/document-builder/document-kind.ts';
import { type CertificateAndKey, createCa } from '../../talos/index.ts';
import { parseConfigText } from '../../talos/testing/parse-config-text.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';
import { VirtualClock } from '../fakes/virtual-clock.ts';
import { type ConfigVerdict, configOracle, type Oracle, oracleVersions } from './config-oracle.ts';
import { documentExamples } from './document-examples.ts';

const clock = Object.assign(new VirtualClock(), { now: () => new Date() });
const ports = { clock, random: trueRandom };
const kinds = Object.keys(documentKinds) as DocumentKindName[];
const kindOf = (name: DocumentKindName): DocumentKind => documentKinds[name];

/** The errors about missing companion documents that Talos reports for a document on its own. */
const missesOthers =
  /^\d+ errors? occurred:\s*(\* (KubeSpan requires cluster discovery|cluster (ID|secret|name and endpoint) |the following document kinds are only allowed on control plane)[^\n]*\s*)+$/;
/** The errors by which Talos rejects an unknown kind or field. */
const unknownTo = /not registered|unknown keys|does not belong to/;

let pair: CertificateAndKey;
beforeAll(async () => {
  pair = await createCa({ kind: 'ecdsa-p256', organization: 'test' }, ports);
});

interface Row {
  readonly name: DocumentKindName;
  readonly fields: PlainDocument;
}

/**
 * The first example of each kind without its unsupported fields, and the other examples if all their fields are
 * supported.
 */
function rowsFor(names: readonly DocumentKindName[], missing: (name: DocumentKindName) => readonly string[]): Row[] {
  const examples = documentExamples(pair);
  return names.flatMap((name) => {
    const some: readonly PlainDocument[] = examples[name];
    return some
      .map((whole) => ({ whole, fields: missing(name).reduce(without, whole) }))
      .filter(({ whole, fields }, index) => index === 0 || isDeepStrictEqual(whole, fields))
      .map(({ fields }) => ({ name, fields }));
  });
}

const newerFields = (name: DocumentKindName, contract: TalosContract) =>
  Object.entries(kindOf(name).fieldsSince)
    .filter(([, since]) => !isContractAtLeast(contract, since))
    .map(([path]) => path);

describe.each(oracleVersions)('documents of Talos $talos', (version) => {
  const { contract } = version;
  let oracle: Oracle;

  beforeAll(async () => {
    oracle = await configOracle(version);
  });

  const evaluate = async (documents: readonly PlainDocument[]): Promise<readonly ConfigVerdict[]> =>
    (await oracle({ configs: documents.map((document) => ({ yaml: renderConfigText([document]), disks: [] })) }))
      .configs;
  const has = (name: DocumentKindName) => isContractAtLeast(contract, kindOf(name).since);
  const missing = (name: DocumentKindName) => newerFields(name, contract);

  it('accepts every kind that it supports, and parses it as written', async () => {
    const rows = rowsFor(kinds.filter(has), missing);
    const documents = rows.map(({ name, fields }) =>
      configDocument(contract, name, fields as DocumentFields<typeof name>),
    );
    const verdicts = await evaluate(documents);
    const wrong = verdicts.flatMap(({ error, encoded }, index) => {
      const isTaken = error === '' || missesOthers.test(error);
      const [understood] = isTaken ? parseConfigText(encoded) : [];
      if (isTaken && isDeepStrictEqual(understood, documents[index])) return [];
      return [{ wrote: documents[index], error, understood }];
    });
    expect(wrong).toEqual([]);
  });

  it('rejects every kind and field of a later version, as Rackwright does', async () => {
    const later = rowsFor(
      kinds.filter((name) => !has(name)),
      () => [],
    );
    const withLaterField = kinds
      .filter(has)
      .flatMap((name) =>
        missing(name).flatMap((kept) =>
          rowsFor([name], () => missing(name).filter((path) => path !== kept && !kept.startsWith(`${path}.`))).filter(
            ({ fields }) => !isDeepStrictEqual(without(fields, kept), fields),
          ),
        ),
      );
    const rows = [...later, ...withLaterField];
    expect(rows.length > 0).toBe(true);
    const verdicts = await evaluate(
      rows.map(({ name, fields }) => ({ apiVersion: 'v1alpha1', kind: name, ...fields })),
    );
    const taken = rows.flatMap(({ name, fields }, index) => {
      const { error } = verdicts[index]!;
      return unknownTo.test(error) ? [] : [{ name, fields, error }];
    });
    expect(taken).toEqual([]);
    for (const { name, fields } of rows) {
      expect(() => configDocument(contract, name, fields as DocumentFields<typeof name>), name).toThrow(
        expect.objectContaining({ code: 'talos/document-too-new', kind: 'operator' }),
      );
    }
  });
});

it('has an example for every field of every kind', () => {
  const examples = documentExamples(pair);
  const unproven = kinds.flatMap((name) => {
    const schema = z.toJSONSchema(kindOf(name).schema, { io: 'input' });
    return leavesOf(schema)
      .filter((path) => !examples[name].some((fields) => !isDeepStrictEqual(without(fields, path), fields)))
      .map((path) => `${name}.${path}`);
  });
  expect(unproven).toEqual([]);
});

/** Returns a copy without the value at the path, descending into lists. `a=b` removes `a` where it equals `b`. */
function without(node: PlainDocument, path: string): PlainDocument {
  const [, key = '', rest] = /^([^.=]+)(?:[.=](.+))?$/.exec(path) ?? [];
  if (!(key in node)) return node;
  const { [key]: value, ...others } = node;
  if (rest === undefined || value === rest) return others;
  if (Array.isArray(value)) return { ...node, [key]: (value as PlainDocument[]).map((item) => without(item, rest)) };
  if (typeof value !== 'object' || value === null) return node;
  const left = without(value as PlainDocument, rest);
  return Object.keys(left).length === 0 ? others : { ...node, [key]: left };
}

/** The paths of all leaf fields. */
function leavesOf(schema: unknown, path = ''): string[] {
  const { properties, items } = schema as { properties?: Record<string, unknown>; items?: unknown };
  if (items !== undefined && 'properties' in (items as object)) return leavesOf(items, path);
  if (properties === undefined) return [path];
  return Object.entries(properties).flatMap(([key, value]) => leavesOf(value, path === '' ? key : `${path}.${key}`));
}
