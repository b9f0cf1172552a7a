import { Document, Scalar, type ScalarTag, visit } from 'yaml';

/** A part of a template that Helm makes a number, a truth value, a list or a map of. */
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

/** Objects as a template of Helm. A text with `{{ }}` in it stays a text, as long as the schema lets no `'` and no new line into a value. */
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
