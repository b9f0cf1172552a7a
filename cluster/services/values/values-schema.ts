import type { PlatformFacts } from '../../catalog/platform-facts.ts';
import { readValues } from './read-values.ts';
import type { ValueRule } from './value-rule.ts';
import { typedValue } from './value-schema.ts';

type Rules = Readonly<Record<string, ValueRule>>;

/** Builds a chart's `values.schema.json`. */
export function valuesSchema(rules: Rules, facts: PlatformFacts): object {
  const all = Object.entries(rules);
  const together = all.flatMap(([key, { withSingle }]) =>
    withSingle === undefined
      ? []
      : {
          anyOf: [
            { properties: { [withSingle.of]: { minimum: 2 } } },
            { properties: { [key]: { const: withSingle.is } } },
          ],
        },
  );
  const required = all.flatMap(([key, { requires }]) =>
    requires === undefined
      ? []
      : {
          anyOf: [
            { properties: { [key]: { const: 'disabled' } } },
            { properties: { [requires]: { not: { const: 'none' } } } },
          ],
        },
  );
  const allOf = [...together, ...required];
  return {
    type: 'object',
    additionalProperties: false,
    required: Object.keys(rules),
    properties: Object.fromEntries(
      all.map(([key, { allowed, schema }]) => [key, { description: allowed(facts), ...schema(facts) }]),
    ),
    ...(allOf.length === 0 ? {} : { allOf }),
  };
}

/** Builds a chart's `values.yaml`. */
export const defaultValues = (rules: Rules, facts: PlatformFacts): object =>
  Object.fromEntries(
    Object.entries(readValues(rules, new Map(), facts).values).flatMap(([key, text]) =>
      rules[key] === undefined
        ? []
        : [[key, typedValue(rules[key].legacyDefault ?? text, rules[key].schema(facts))] as const],
    ),
  );
