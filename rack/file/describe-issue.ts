import { z } from 'zod';
import { rackShape } from '../../core/rack-spec/rack-spec.ts';

export interface Problem {
  readonly path: readonly PropertyKey[];
  readonly message: string;
}

/** Turns a zod issue of the rack file schema into problems that say what is wrong and what is allowed. */
export function describeIssue(issue: z.core.$ZodIssue): readonly Problem[] {
  switch (issue.code) {
    case 'unrecognized_keys':
      return issue.keys.map((key) => ({
        path: [...issue.path, key],
        message: `unknown key; allowed here: ${keysAt(issue.path).join(', ')}`,
      }));
    case 'invalid_type':
      return [
        {
          path: issue.path,
          message: issue.message.endsWith('received undefined')
            ? `is missing; allowed: ${issue.expected === 'object' ? `the keys ${keysAt(issue.path).join(', ')}` : `a ${issue.expected}`}`
            : `must be ${/^[aeiou]/.test(issue.expected) ? 'an' : 'a'} ${issue.expected}${issue.expected === 'string' ? ' (put it in quotes)' : ''}`,
        },
      ];
    case 'invalid_value':
      return [{ path: issue.path, message: `unknown value; allowed: ${issue.values.map(String).join(', ')}` }];
    case 'invalid_union':
      if (!issue.path.includes('storage')) return [{ path: issue.path, message: issue.message }];
      return closestUnionIssues(issue.errors).flatMap((one) =>
        describeIssue({ ...one, path: [...issue.path, ...one.path] }),
      );
    default:
      return [{ path: issue.path, message: issue.message }];
  }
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
  properties?: Record<string, JsonSchema>;
  items?: JsonSchema;
  oneOf?: JsonSchema[];
  anyOf?: JsonSchema[];
};

function keysAt(path: readonly PropertyKey[]): readonly string[] {
  let reached: JsonSchema[] = [z.toJSONSchema(rackShape, { io: 'input', unrepresentable: 'any' }) as JsonSchema];
  for (const key of path) {
    reached = reached
      .flatMap((schema) => (typeof key === 'number' ? schema.items : schema.properties?.[String(key)]) ?? [])
      .flatMap((schema) => [schema, ...(schema.oneOf ?? schema.anyOf ?? [])]);
  }
  return [...new Set(reached.flatMap((schema) => Object.keys(schema.properties ?? {})))];
}
