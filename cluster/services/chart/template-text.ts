import { Document, Scalar, type ScalarTag, visit } from 'yaml';

/** A template expression that Helm renders as a number, boolean, list or map. */
export class Unquoted {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export const unquoted = (text: string): Unquoted => new Unquoted(text);

const asItIs: ScalarTag = {
  tag: '!unquoted',
  default: true,
  identify: (value) => value instanceof Unquoted,
  resolve: unquoted,
  stringify: ({ value }) => (value as Unquoted).text,
};

/**
 * Renders objects as a Helm template. A string with `{{ }}` stays a string, provided that the schema allows no `'` or
 * newline in values.
 */
export const templateText = (objects: readonly object[]): string => objects.map(documentOf).join('---\n');

function documentOf(object: object): string {
  const document = new Document(object, { compat: 'yaml-1.1', aliasDuplicateObjects: false, customTags: [asItIs] });
  visit(document, {
    Scalar(_, node) {
      if (typeof node.value !== 'string' || !node.value.includes('{{')) return;
      node.type = node.value.includes('\n') ? Scalar.BLOCK_LITERAL : Scalar.QUOTE_SINGLE;
    },
  });
  return document.toString({ lineWidth: 0 });
}
