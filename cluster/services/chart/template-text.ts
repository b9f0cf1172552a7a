import { Document, Scalar, type ScalarTag, visit } from 'yaml';
import type { KubeObject } from '../../kube/kube-object.ts';

/** A template expression that Helm renders as a number, boolean, list or map. */
export class Unquoted {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export const unquoted = (text: string): Unquoted => new Unquoted(text);

const blockMark = 'rackwright.dev/template-block';

/**
 * Wraps an object in a template action such as `if …` or `range …`. Inside a `range` or `with`, values are reached
 * through `$`. Such an object may not exist, so it is not waited for.
 */
export const inBlock = (action: string, object: KubeObject): KubeObject => ({ ...object, [blockMark]: action });

/**
 * Wraps some fields of an object in a template action. Spread the result into the object, after at least one other
 * field if the object is an item of a list.
 */
export function fieldsInBlock(action: string, fields: object): object {
  const mark = `${blockMark}/${Object.keys(fields).join().replaceAll(/\W/g, '')}`;
  return { [`${mark}/start`]: unquoted(`{{- ${action} }}`), ...fields, [`${mark}/end`]: unquoted('{{- end }}') };
}

/** Wraps an item of a list in a template action. Spread the result into the list. */
export const itemInBlock = (action: string, item: object): readonly object[] => [
  { [`${blockMark}/item`]: unquoted(`{{- ${action} }}`) },
  item,
  { [`${blockMark}/item`]: unquoted('{{- end }}') },
];

const removableMark = 'rackwright.dev/removable';

/** Like `inBlock`, for an object that holds no data: Helm deletes it once the block no longer renders it. */
export const whileWanted = (action: string, object: KubeObject): KubeObject => ({
  ...inBlock(action, object),
  [removableMark]: true,
});

export const isRemovable = (object: KubeObject): boolean => removableMark in object;

export const isInBlock = (object: KubeObject): boolean => blockMark in object;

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

function documentOf(marked: object): string {
  const {
    [blockMark]: action,
    [removableMark]: _removable,
    ...object
  } = marked as { readonly [blockMark]?: string; readonly [removableMark]?: true };
  const document = new Document(object, { compat: 'yaml-1.1', aliasDuplicateObjects: false, customTags: [asItIs] });
  visit(document, {
    Scalar(_, node) {
      if (typeof node.value !== 'string' || !node.value.includes('{{')) return;
      node.type = node.value.includes('\n') ? Scalar.BLOCK_LITERAL : Scalar.QUOTE_SINGLE;
    },
  });
  const text = document
    .toString({ lineWidth: 0 })
    .replaceAll(new RegExp(`- ${blockMark}/item: |${blockMark}/\\S+: `, 'g'), '');
  return action === undefined ? text : `{{ ${action} }}\n${text}---\n{{ end }}\n`;
}
