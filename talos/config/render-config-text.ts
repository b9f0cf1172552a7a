import { Document, visit } from 'yaml';
import { escapeForTalos, needsEscape } from '../document/escape-for-talos.ts';
import type { PlainDocument } from '../document-builder/config-document.ts';

/** Strings that Talos parses as a number or a merge key, but that a YAML 1.1 writer leaves unquoted. */
const misreadByTalos = /^([-+]?0[ob][-+0-9_]*|[-+.0-9][0-9a-fox.+-]*_[0-9a-fox_.+-]*|<<)$/i;

/** Multi-line strings whose leading whitespace, or whitespace-only lines, Talos would read as indentation. */
const ambiguousBlock = /^\s[^]*\n|^\n|\n[ \t]+(\n|$)/;

/** Serializes a machine config deterministically, so that YAML 1.1 and 1.2 parsers read the same values. */
export const renderConfigText = (documents: readonly PlainDocument[]): string =>
  documents.map((document) => renderDocument(document)).join('---\n');

function renderDocument(values: PlainDocument): string {
  const document = new Document(values, { version: '1.1', aliasDuplicateObjects: false });
  visit(document, {
    Scalar(_, node) {
      if (typeof node.value !== 'string') return;
      const risky = [misreadByTalos, needsEscape, ambiguousBlock];
      const { value } = node;
      if (risky.some((form) => value.search(form) >= 0)) node.type = 'QUOTE_DOUBLE';
    },
  });
  return escapeForTalos(document.toString({ lineWidth: 0 }));
}
