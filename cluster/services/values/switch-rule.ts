import { oneOf, type ValueRule } from './value-rule.ts';

/** A feature that is on or off. Instances that predate it have it off. YAML 1.1 would read `on` as a boolean. */
export const switchRule = (standard: 'enabled' | 'disabled'): ValueRule => ({
  ...oneOf(
    () => standard,
    () => ['enabled', 'disabled'],
  ),
  legacyDefault: 'disabled',
});

/** A template action whose block is rendered if the switch is on. */
export const ifEnabled = (key: string): string => `if eq $.Values.${key} "enabled"`;
