import type { PlatformFacts } from '../../catalog/platform-facts.ts';
import type { ValueSchema } from './value-schema.ts';

/** What may be said of one value: the command and the schema of the chart both go by it. */
export interface ValueRule {
  /** What holds when nothing is said, as it would be typed; where it is left out something has to be. */
  readonly standard?: (facts: PlatformFacts) => string;
  /** In words that follow "must be". */
  readonly allowed: (facts: PlatformFacts) => string;
  readonly schema: (facts: PlatformFacts) => ValueSchema;
  /** All that it may be where the value `of`, which comes before it, is 1. */
  readonly withSingle?: { readonly of: string; readonly is: string };
}

/** Whole processors, or thousandths of one. */
export const processors = (standard: string): ValueRule => ({
  standard: () => standard,
  allowed: () => 'a number of processors such as 2, or thousandths of one such as 500m',
  schema: () => ({
    type: ['string', 'integer'],
    pattern: /^([1-9]\d{0,3}|[1-9]\d{1,5}m)$/.source,
    minimum: 1,
    maximum: 9999,
  }),
});

/** Each copy lies on a node of its own: one that has none would be waited for for ever. */
export const copies = (wished: number): ValueRule =>
  oneOf(
    ({ replicas }) => String(replicas(wished)),
    ({ nodes }) => Array.from({ length: Math.max(1, Math.min(nodes, 9)) }, (_, index) => index + 1),
  );

/** The same for what stands still without a majority of its copies. */
export const votingCopies: ValueRule = oneOf(
  ({ voters }) => String(voters),
  ({ nodes }) => [1, 3, 5].filter((count) => count === 1 || count <= nodes),
);

/** The StorageClass of what copies all its data itself. With a single copy the volume has to have the others. */
export const volumesFor = (count: string): ValueRule => ({
  standard: () => 'local',
  allowed: () => `replicated, or local where ${count} is more than 1`,
  schema: () => ({ type: 'string', enum: ['local', 'replicated'] }),
  withSingle: { of: count, is: 'replicated' },
});

export function oneOf(
  standard: (facts: PlatformFacts) => string,
  choices: (facts: PlatformFacts) => readonly string[] | readonly number[],
): ValueRule {
  return {
    standard,
    allowed: (facts) => choices(facts).join(' or '),
    schema: (facts) => ({ type: typeof choices(facts)[0] === 'number' ? 'integer' : 'string', enum: choices(facts) }),
  };
}

export const matching = (form: RegExp, allowed: string, standard?: string): ValueRule => ({
  ...(standard === undefined ? {} : { standard: () => standard }),
  allowed: () => allowed,
  schema: () => ({ type: 'string', pattern: form.source }),
});
