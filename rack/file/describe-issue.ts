import { z } from 'zod';
import { rackShape } from '../../core/rack-spec/rack-spec.ts';

export interface Problem {
  readonly path: readonly PropertyKey[];
  readonly message: string;
  /** The type that the value must have, if it has another. */
  readonly expected?: string;
  /** The values of an enumeration. */
  readonly allowed?: readonly unknown[];
  /** The key is wrong, not its value. */
  readonly isOfKey?: true;
}

const typeNames: Readonly<Record<string, string>> = {
  object: 'a mapping',
  record: 'a mapping',
  array: 'a list',
  int: 'a whole number',
  boolean: 'true or false',
  string: 'a single value',
};

/** Turns a zod issue of the rack file schema into problems that say what is wrong and what is allowed. */
export function describeIssue(issue: z.core.$ZodIssue): readonly Problem[] {
  const { path } = issue;
  switch (issue.code) {
    case 'unrecognized_keys':
      return issue.keys.map((key) => ({
        path: [...path, key],
        message: `unknown key; allowed here: ${keysAt(path).join(', ')}`,
        isOfKey: true,
      }));
    case 'invalid_key':
      return [
        { path, message: `is not a valid name: ${issue.issues.flatMap(describeIssue)[0]?.message}`, isOfKey: true },
      ];
    case 'invalid_type':
      return [{ path, message: typeMessage(issue), expected: issue.expected }];
    case 'invalid_value': {
      const what = issue.input === undefined ? 'is missing' : 'unknown value';
      return [{ path, message: `${what}; allowed: ${issue.values.map(String).join(', ')}`, allowed: issue.values }];
    }
    case 'invalid_union':
      return describeUnion(issue);
    case 'too_small':
    case 'too_big':
      return [{ path, message: issue.message }];
    default:
      return [{ path, message: `${issue.message}${addressHint(issue.input)}` }];
  }
}

function typeMessage({ expected, input, path }: z.core.$ZodIssueInvalidType): string {
  const type = typeNames[expected] ?? `a ${expected}`;
  if (input === undefined || input === null) {
    const allowed = expected === 'object' ? `the keys ${keysAt(path).join(', ')}` : type;
    return `is ${input === null ? 'empty' : 'missing'}; allowed: ${allowed}`;
  }
  if (String(path.at(-1)).endsWith('SizeGB'))
    return 'must be a number of GB, or a size with a full unit, such as 480GB, 1.92TB or 447GiB';
  return `must be ${type}`;
}

/** The message for a value out of bounds. Zod prefers a message that the schema gives. */
export function boundMessage(issue: z.core.$ZodRawIssue): string | undefined {
  if (issue.code === 'too_big') return `must be at most ${issue.maximum}`;
  if (issue.code !== 'too_small') return undefined;
  if (issue.origin === 'string' || issue.origin === 'array') return 'must not be empty';
  return `must be ${issue.inclusive === true ? 'at least' : 'above'} ${issue.minimum}`;
}

/** Names the cause if a rejected value looks like an address. */
function addressHint(input: unknown): string {
  if (typeof input !== 'string' || !/^\d+(\.\d+){3}(\/\d+)?$/.test(input)) return '';
  if (/(^|\.)0\d/.test(input)) return '; remove the leading zeros, which some programs read as octal';
  return input.includes('/') ? '; if it has a prefix length, that must be the one of its subnet' : '';
}

function describeUnion({ path, errors, input }: z.core.$ZodIssueInvalidUnion): readonly Problem[] {
  if (errors.length === 0) {
    const allowed = schemasAt(path).flatMap((schema) => schema.const ?? []);
    return [{ path, message: `is missing or unknown; allowed: ${allowed.join(', ')}`, allowed }];
  }
  const types = errors.flatMap((issues) =>
    issues.flatMap((one) =>
      one.code === 'invalid_type' && one.path.length === 0 ? (typeNames[one.expected] ?? `a ${one.expected}`) : [],
    ),
  );
  const must = input === undefined ? 'is missing; allowed:' : 'must be';
  if (types.length === errors.length) return [{ path, message: `${must} ${[...new Set(types)].join(' or ')}` }];
  return closestUnionIssues(errors).flatMap((one) => describeIssue({ ...one, path: [...path, ...one.path] }));
}

/** Returns the issues of the union member that was most likely intended: the one with the fewest unknown keys. */
function closestUnionIssues(forms: readonly (readonly z.core.$ZodIssue[])[]): readonly z.core.$ZodIssue[] {
  const mismatchScore = (issues: readonly z.core.$ZodIssue[]) => {
    const own = issues.filter(({ path }) => path.length === 0);
    if (own.some(({ code }) => code === 'invalid_type')) return Number.MAX_SAFE_INTEGER;
    return own.flatMap((one) => (one.code === 'unrecognized_keys' ? one.keys : [])).length;
  };
  return forms.toSorted((one, other) => mismatchScore(one) - mismatchScore(other))[0] ?? [];
}

type JsonSchema = {
  const?: string;
  properties?: Record<string, JsonSchema>;
  additionalProperties?: JsonSchema | false;
  items?: JsonSchema;
  oneOf?: JsonSchema[];
  anyOf?: JsonSchema[];
};

let rootSchema: JsonSchema | undefined;

function schemasAt(path: readonly PropertyKey[]): JsonSchema[] {
  rootSchema ??= z.toJSONSchema(rackShape, { io: 'input', unrepresentable: 'any' }) as JsonSchema;
  let reached = [rootSchema];
  for (const key of path) {
    reached = reached
      .flatMap(
        (schema) =>
          (typeof key === 'number'
            ? schema.items
            : (schema.properties?.[String(key)] ?? schema.additionalProperties)) || [],
      )
      .flatMap((schema) => [schema, ...(schema.oneOf ?? schema.anyOf ?? [])]);
  }
  return reached;
}

const keysAt = (path: readonly PropertyKey[]): readonly string[] => [
  ...new Set(schemasAt(path).flatMap((schema) => Object.keys(schema.properties ?? {}))),
];
