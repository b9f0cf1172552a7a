import { isMap, isSeq, type Node, type Pair } from 'yaml';
import { type ConfigDocument, isAbsent, join, textOf } from '../document/config-document.ts';
import { documentShape, fieldsOf } from '../document/config-fields.ts';
import type { Shape } from '../document/field-shape.ts';
import type { TalosContract } from '../document/talos-contract.ts';
import { canonicalText, isZeroValue } from './effective-value.ts';
import { isFilledValue } from './filled-values.ts';
import {
  isCredentialField,
  isSecretField,
  isSettingsField,
  looksLikeCredential,
  mayCarrySecret,
} from './secret-fields.ts';

/** One value of a config. */
export interface ConfigValue {
  readonly text: string;
  /** What the value means to Talos, for comparisons. `undefined` if it means the same as no value. */
  readonly effective: string | undefined;
  /** Must not be shown: it is a secret, may contain one, or is an unknown field. */
  readonly isSecret: boolean;
  /** Is known to be a credential or looks like one. Hidden even where files and manifests are shown. */
  readonly isCredential: boolean;
  /** Is a secret, or is in any free-form field. */
  readonly mayBeSecret: boolean;
}

/** Flattens a document into values by path, classifying secrets by the schema of this Talos minor. */
export function configValues({ kind, root }: ConfigDocument, minor: TalosContract): ReadonlyMap<string, ConfigValue> {
  const values = new Map<string, ConfigValue>();
  const walk = (
    node: Node | null,
    shape: Shape | undefined,
    path: string,
    field?: SecretField,
    isField = false,
  ): void => {
    if (isAbsent(node)) return;
    if (isMap(node) && node.items.length > 0) {
      for (const { key, value } of node.items as Pair<Node, Node | null>[]) {
        const name = textOf(key);
        const isHidden = shape?.kind === 'mapping' && isSecretField(shape.type, name);
        const here = join(path, name);
        walk(
          value,
          shapeBelow(shape, name, minor),
          here,
          field ?? (isHidden ? { type: shape.type, key: name, path: here } : undefined),
          shape?.kind === 'mapping',
        );
      }
    } else if (isSeq(node) && node.items.length > 0) {
      const item = shape?.kind === 'list' ? shape.item : shape;
      for (const [index, one] of (node.items as Node[]).entries()) walk(one, item, `${path}[${index}]`, field);
    } else {
      const written = isMap(node) ? '{}' : isSeq(node) ? '[]' : textOf(node);
      const canonical = canonicalText(node, shape);
      // An entry of a table or list counts even if its value is zero.
      const effective = isField && isZeroValue(canonical, shape) ? undefined : canonical;
      values.set(path, { ...classify(written, path, shape !== undefined, field), effective });
    }
  };
  const shape = documentShape(minor, kind);
  if (shape !== undefined) walk(root, shape, '');
  else {
    for (const { key, value } of root.items) {
      const name = textOf(key);
      walk(value, identifying.has(name) ? text : undefined, name);
    }
  }
  return values;
}

/** A field from the table of secrets, and its path. */
interface SecretField {
  readonly type: string;
  readonly key: string;
  readonly path: string;
}

function classify(
  text: string,
  path: string,
  isKnown: boolean,
  field: SecretField | undefined,
): Omit<ConfigValue, 'effective'> {
  const isCredential =
    !isKnown ||
    isFilledValue(text) ||
    mayCarrySecret(text) ||
    (field !== undefined &&
      (isCredentialField(field.type, field.key) || looksLikeCredential(path.slice(field.path.length), text)));
  const isSecret = isCredential || (field !== undefined && !isSettingsField(field.type, field.key));
  return { text, isSecret, isCredential, mayBeSecret: isSecret || field !== undefined };
}

/** The only keys that are shown in clear for a document of an unknown kind. */
const identifying = new Set(['apiVersion', 'kind', 'name']);
const text: Shape = { kind: 'scalar', of: 'string', isOptional: false, isReplaced: false };

/** Returns the shape of the value at a key, or `undefined` if the key is unknown. */
export function shapeBelow(shape: Shape | undefined, key: string, minor: TalosContract): Shape | undefined {
  if (shape?.kind === 'table') return shape.item;
  if (shape?.kind === 'mapping') return fieldsOf(minor, shape.type).get(key) ?? fieldsOf(minor, shape.type).get('*');
  return shape?.kind === 'scalar' && shape.of === 'any' ? shape : undefined;
}
