import type { PlatformFacts } from '../../catalog/platform-facts.ts';
import type { InstanceProblem } from '../../delivery/invalid-instance.ts';
import type { ValueRule } from './value-rule.ts';
import { fitsSchema } from './value-schema.ts';

/** Resolves each value from the input or its default, and reports invalid ones. */
export function readValues(
  rules: Readonly<Record<string, ValueRule>>,
  typed: ReadonlyMap<string, string>,
  facts: PlatformFacts,
) {
  const problems: InstanceProblem[] = [];
  const values: Record<string, string> = {};
  for (const [key, { standard, allowed, schema, withSingle }] of Object.entries(rules)) {
    const only = withSingle !== undefined && values[withSingle.of] === '1' ? withSingle.is : undefined;
    const text = typed.get(key) ?? only ?? standard?.(facts);
    if (text !== undefined && text === (only ?? text) && fitsSchema(text, schema(facts))) values[key] = text;
    else problems.push({ at: `--set ${key}`, message: `must be ${allowed(facts)}` });
  }
  return { values, problems };
}
