import type { PlatformFacts } from '../../catalog/platform-facts.ts';
import type { ValueSchema } from './value-schema.ts';

/** The rule for one value, used by both the CLI and the chart's schema. */
export interface ValueRule {
  /** The default, as it would be typed. Without one the value is required. */
  readonly standard?: (facts: PlatformFacts) => string;
  /** A phrase that follows "must be". Also rendered into the chart's schema. */
  readonly allowed: (facts: PlatformFacts) => string;
  readonly schema: (facts: PlatformFacts) => ValueSchema;
  /** The only allowed value when the earlier value `of` is 1. */
  readonly withSingle?: { readonly of: string; readonly is: string };
  /** It must be `disabled` while the earlier value of this name is `none`. */
  readonly requires?: string;
  /** Values that the command refuses for a new instance. The chart accepts them, because existing ones may have them. */
  readonly reserved?: readonly string[];
  /** It is a list in which no name may occur twice. */
  readonly hasUniqueNames?: true;
  /** Limits how the value of an installed service may change. */
  readonly change?: { readonly reason: string } & (
    | { readonly allows: 'none' | 'growth' | 'increase' }
    | { readonly allows: 'next'; readonly order: readonly string[] }
  );
  /** For a version: the choices, oldest first. */
  readonly releases?: readonly Release[];
  /** The chart's default for instances that were created before this value existed, if it differs from `standard`. */
  readonly legacyDefault?: string;
}

/** A release series of a service, and the newest version in it. */
export interface Release {
  /** The value as typed, such as `v8.2`. YAML would read it as a number without the `v`. */
  readonly series: string;
  /** The image tag or version number that the service gets. */
  readonly tag: string;
  /** The last day of upstream support, as `YYYY-MM-DD`, if one is published. */
  readonly endOfLife?: string | undefined;
}

/** A CPU quantity in cores or millicores. */
export const cpuRule = (standard: string): ValueRule => ({
  standard: () => standard,
  allowed: () => 'a CPU quantity such as 2 or 500m',
  schema: () => ({
    type: ['string', 'integer'],
    pattern: /^([1-9]\d{0,3}|[1-9]\d{1,5}m)$/.source,
    minimum: 1,
    maximum: 9999,
  }),
});

/** A replica count. Each replica needs its own node, or it would stay Pending. */
export const replicaCountRule = (desired: number): ValueRule =>
  oneOf(
    ({ replicas }) => String(replicas(desired)),
    ({ nodes }) => Array.from({ length: Math.max(1, Math.min(nodes, 9)) }, (_, index) => index + 1),
  );

/** A replica count for workloads that need a quorum. */
export const quorumReplicaCountRule: ValueRule = oneOf(
  ({ voters }) => String(voters),
  ({ nodes }) => [1, 3, 5].filter((count) => count === 1 || count <= nodes),
);

/**
 * The StorageClass for a workload that replicates its own data. With a single replica the volume must be replicated
 * instead.
 */
export const storageClassRule = (count: string): ValueRule => ({
  standard: () => 'local',
  allowed: () => `replicated, or local if ${count} is greater than 1`,
  schema: () => ({ type: 'string', enum: ['local', 'replicated'] }),
  withSingle: { of: count, is: 'replicated' },
  change: { allows: 'none', reason: 'a volume cannot change its StorageClass' },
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

/** Allows only the default unless the rack has what the other choices need. `reason` says what it lacks. */
export function onlyIf(rule: ValueRule, isPossible: (facts: PlatformFacts) => boolean, reason: string): ValueRule {
  const only = (facts: PlatformFacts) => rule.standard?.(facts) ?? '';
  return {
    ...rule,
    allowed: (facts) => (isPossible(facts) ? rule.allowed(facts) : `${only(facts)}, because ${reason}`),
    schema: (facts) => (isPossible(facts) ? rule.schema(facts) : { type: 'string', enum: [only(facts)] }),
  };
}

export const matching = (form: RegExp, allowed: string, standard?: string): ValueRule => ({
  ...(standard === undefined ? {} : { standard: () => standard }),
  allowed: () => allowed,
  schema: () => ({ type: 'string', pattern: form.source }),
});
