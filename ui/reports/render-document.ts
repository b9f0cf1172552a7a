import { escapeTerminalControls, hasTerminalControls, safeJson } from '../../core/values/safe-json.ts';
import { withStandardFields } from '../../core/values/standard-fields.ts';

/** Renders JSON or YAML with a trailing newline. Control characters are escaped, because it may go to a terminal. */
export async function renderDocument(data: unknown, format: 'json' | 'yaml'): Promise<string> {
  const value = withStandardFields(data);
  if (format === 'json') return `${safeJson(value, 2)}\n`;
  const { Document, visit } = await import('yaml');
  const document = new Document(value, { aliasDuplicateObjects: false });
  visit(document, {
    // YAML supports escapes only in double-quoted scalars.
    Scalar: (_, node) => {
      if (typeof node.value === 'string' && hasTerminalControls(node.value)) node.type = 'QUOTE_DOUBLE';
    },
  });
  return escapeTerminalControls(document.toString());
}
