import type { ValueRule } from './value-rule.ts';

/** A value that cannot change once the service is installed. The reason must not contain `"` or `%`. */
export const fixed = (rule: ValueRule, reason: string): ValueRule => ({ ...rule, change: { allows: 'none', reason } });

/** A volume size, which can be increased but not decreased. */
export const growOnly = (rule: ValueRule): ValueRule => ({
  ...rule,
  change: { allows: 'growth', reason: 'a volume cannot shrink' },
});

/** A count that can be increased but not decreased. */
export const increaseOnly = (rule: ValueRule, reason: string): ValueRule => ({
  ...rule,
  change: { allows: 'increase', reason },
});
