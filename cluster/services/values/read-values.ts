import type { PlatformFacts } from '../../catalog/platform-facts.ts';
import type { InstanceProblem } from '../../delivery/invalid-instance.ts';
import { namesIn } from './list-rule.ts';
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
  for (const [key, rule] of Object.entries(rules)) {
    const only = forcedValue(rule, values);
    const text = typed.get(key) ?? only ?? rule.standard?.(facts);
    if (text !== undefined && text === (only ?? text) && fits(text, rule, facts)) values[key] = text;
    else problems.push({ at: `--set ${key}`, message: `must be ${rule.allowed(facts)}` });
  }
  return { values, problems };
}

/** The only choice that the earlier values leave, if they limit it. */
function forcedValue(
  { withSingle, requires }: ValueRule,
  earlier: Readonly<Record<string, string>>,
): string | undefined {
  if (withSingle !== undefined && earlier[withSingle.of] === '1') return withSingle.is;
  return requires !== undefined && earlier[requires] === 'none' ? 'disabled' : undefined;
}

function fits(text: string, { schema, hasUniqueNames, reserved = [] }: ValueRule, facts: PlatformFacts): boolean {
  const names = hasUniqueNames ? namesIn(text) : [];
  return fitsSchema(text, schema(facts)) && new Set(names).size === names.length && !reserved.includes(text);
}
