import { Environment, EvaluationError } from '@marcbachmann/cel-js';
import type { Machine } from '../../../core/machines/machine.ts';
import { DiskFacts, diskSchema, factSchema, LinkFacts, linkSchema, selectorFactsOf } from './machine-facts.ts';

/** Result of evaluating a selector. `unknown` means that it uses a fact that could not be read. */
export type SelectorResult =
  | { readonly kind: 'fits' }
  | { readonly kind: 'differs' }
  | { readonly kind: 'unknown'; readonly why: string };

let cachedEnvironment: Environment | undefined;
/** Creates the CEL environment on first use, since most rack files have no selectors. */
function environment(): Environment {
  cachedEnvironment ??= new Environment({ limits: { maxAstNodes: 1000, maxDepth: 50 } })
    .registerType('Disk', { ctor: DiskFacts, fields: { ...diskSchema } })
    .registerType('Link', { ctor: LinkFacts, fields: { ...linkSchema } })
    .registerVariable({ name: 'machine', schema: { ...factSchema } });
  return cachedEnvironment;
}

/** Type-checks a selector. Returns the problem, or `undefined` if it is a boolean expression over known facts. */
export function selectorProblem(selector: string): string | undefined {
  const { valid, type, error } = environment().check(selector);
  if (!valid || error !== undefined) {
    const at = error?.range === undefined ? '' : ` at character ${error.range.start + 1}`;
    return `is not a valid CEL expression: ${error?.summary ?? 'unknown error'}${at}; available machine facts: ${Object.keys(factSchema).join(', ')}`;
  }
  return type === 'bool' ? undefined : `evaluates to ${String(type)}; allowed: a boolean expression`;
}

/** Evaluates a selector against a machine. The selector must have passed `selectorProblem`. */
export function evaluateClassSelector(selector: string, machine: Machine): SelectorResult {
  const { talos } = machine;
  if (talos === undefined) return { kind: 'unknown', why: 'it has not been read through the Talos API yet' };
  try {
    const answer: unknown = environment().evaluate(selector, { machine: selectorFactsOf(machine, talos) });
    return answer === true ? { kind: 'fits' } : { kind: 'differs' };
  } catch (thrown) {
    if (!(thrown instanceof EvaluationError)) throw thrown;
    return { kind: 'unknown', why: thrown.summary };
  }
}
