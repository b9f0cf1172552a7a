import type { ValueRule } from './value-rule.ts';

/** A comma-separated list, or `none`. An entry is `NAME` or `NAME:SETTING`, and no name may occur twice. */
export const listRule = (entry: string, allowed: string, reserved?: string): ValueRule => ({
  standard: () => 'none',
  allowed: () => `none, or a comma-separated list of ${allowed}`,
  schema: () => ({
    type: 'string',
    pattern: `^(none|${entry}(,${entry})*)$`,
    ...(reserved === undefined ? {} : { not: { pattern: `(^|,)(${reserved}):` } }),
  }),
  hasUniqueNames: true,
});

/** A template expression: the entries of a list value. */
export const entriesOf = (key: string): string => `(without (splitList "," (toString $.Values.${key})) "none")`;

/** Template expressions for the parts of the current entry, inside a `range` over `entriesOf`. */
export const entryName = '(first (splitList ":" .))';
export const entrySetting = '(last (splitList ":" .))';

export const namesIn = (list: string): readonly string[] =>
  list === 'none' ? [] : list.split(',').map((entry) => entry.replace(/:.*/, ''));

/** A template that fails on a repeated name, which a schema cannot detect. */
export const uniqueNamesGuard = (key: string): string =>
  `{{- $names := splitList "," (regexReplaceAll ":[^,]*" (toString $.Values.${key}) "") }}` +
  `{{ if ne (len $names) (len (uniq $names)) }}{{ fail "${key} lists a name twice" }}{{ end }}\n`;
