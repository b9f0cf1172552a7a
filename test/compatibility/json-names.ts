import type { Node } from 'typescript/unstable/ast';
import {
  isCallExpression,
  isPropertyAssignment,
  isStringLiteral,
  isTypeAliasDeclaration,
} from 'typescript/unstable/ast/is';
import { type Checker, type Type, TypeFlags, type TypeReference } from 'typescript/unstable/sync';
import type { Source, SourceModule } from './open-source.ts';

/** Lists the fields and enumerated values of all events and of every document that a command prints, from their types. */
export const jsonNames = ({ modules, checker }: Source): readonly string[] =>
  modules.flatMap((module) => {
    if (module.path === 'core/event.ts') return eventNames(module, checker);
    return module.path.startsWith('bin/actions/') ? documentNames(module, checker) : [];
  });

function eventNames({ nodes }: SourceModule, checker: Checker): readonly string[] {
  const alias = nodes.filter(isTypeAliasDeclaration).find(({ name }) => name.text === 'Event');
  const union = alias === undefined ? undefined : checker.getTypeAtLocation(alias.name);
  return (union?.isUnionType() ? union.getTypes() : []).flatMap((event) => {
    const fields = fieldsOf(event, checker);
    const types = fields.filter((field) => field.startsWith('.type = ')).map((field) => field.replace('.type = ', ''));
    return types.flatMap((type) => fields.map((field) => `event ${type} ${field}`));
  });
}

/** Documents are named by the list kind that their module declares, such as `BackupList`. */
function documentNames({ nodes }: SourceModule, checker: Checker): readonly string[] {
  const kind = nodes.map(listKindOf).find((found) => found !== undefined) ?? 'document';
  return nodes.filter(isCallExpression).flatMap(({ expression, arguments: [value] }) => {
    const printer = expression.getText();
    if (value === undefined || !['printListing', 'renderDocument', 'safeJson'].includes(printer)) return [];
    const fields = fieldsOf(checker.getTypeAtLocation(value), checker);
    const printed = printer === 'printListing' ? fields.filter((field) => field.startsWith('.items')) : fields;
    return printed.map((field) => `json ${kind} ${field}`);
  });
}

function listKindOf(node: Node): string | undefined {
  if (!isPropertyAssignment(node) || node.name.getText() !== 'kind' || !isStringLiteral(node.initializer))
    return undefined;
  return node.initializer.text.endsWith('List') ? node.initializer.text : undefined;
}

/** Returns the paths below a type, such as `.items[].name`, and `.items[].role = worker` for each enumerated value. */
function fieldsOf(type: Type | undefined, checker: Checker, parents: readonly Type[] = []): readonly string[] {
  if (type === undefined || parents.includes(type)) return [];
  const below = (inner: Type | undefined, prefix: string) =>
    fieldsOf(inner, checker, [...parents, type]).map((field) => prefix + field);
  if (type.isStringLiteralType()) return [` = ${type.value}`];
  if (type.isUnionType()) return type.getTypes().flatMap((member) => below(member, ''));
  if (type.isIntersectionType() && type.getTypes().some(({ flags }) => flags & TypeFlags.Primitive)) return [];
  if (!type.isObjectType() && !type.isIntersectionType()) return [];
  if (checker.isArrayType(type) || checker.isTupleType(type))
    return checker.getTypeArguments(type as TypeReference).flatMap((item) => below(item, '[]'));
  if (['Date', 'Uint8Array', 'Map', 'ReadonlyMap'].includes(type.getSymbol()?.name ?? '')) return [];
  return checker
    .getPropertiesOfType(type)
    .flatMap((field) => [`.${field.name}`, ...below(checker.getTypeOfSymbol(field), `.${field.name}`)]);
}
