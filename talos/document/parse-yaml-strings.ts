import { FAILSAFE_SCHEMA, load } from 'js-yaml';

/**
 * Parses YAML with every scalar as a string. Returns `undefined` for invalid YAML, because the parser's error would
 * quote the line.
 */
export function parseYamlStrings(yaml: string): unknown {
  try {
    return load(yaml, { schema: FAILSAFE_SCHEMA, maxAliases: 20 });
  } catch {
    return undefined;
  }
}
