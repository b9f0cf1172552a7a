import type { Node } from 'typescript/unstable/ast';
import {
  isArrowFunction,
  isAsExpression,
  isBlock,
  isCallExpression,
  isConditionalExpression,
  isIdentifier,
  isNoSubstitutionTemplateLiteral,
  isNumericLiteral,
  isObjectLiteralExpression,
  isParenthesizedExpression,
  isPropertyAssignment,
  isReturnStatement,
  isShorthandPropertyAssignment,
  isSpreadAssignment,
  isStringLiteral,
  isTemplateExpression,
  isVariableDeclaration,
} from 'typescript/unstable/ast/is';
import { descendantsOf, type SourceModule } from '../compatibility/open-source.ts';

/** A fault's texts as written in the source, with `{name}` for each value that is filled in at run time. */
export interface FaultText {
  readonly code: string;
  readonly kind: string;
  readonly exitCode: string;
  readonly title: string;
  readonly remedy: string;
}

/** The constants of a module, by name. */
type Constants = ReadonlyMap<string, Node>;

/** Finds the calls of `defineFault` in a module. */
export function readFaultDefinitions({ nodes }: SourceModule): readonly FaultText[] {
  const constants: Constants = new Map(
    nodes
      .filter(isVariableDeclaration)
      .filter(({ parent }) => parent.parent.parent === nodes[0])
      .flatMap(({ name, initializer }) => (initializer === undefined ? [] : [[name.getText(), initializer] as const])),
  );
  return nodes.filter(isCallExpression).flatMap(({ expression, arguments: [code, definition] }) => {
    if (!/^define(Fault)?$/.test(expression.getText()) || !code || !definition || !isStringLiteral(code)) return [];
    const properties = new Map(propertiesOf(definition, constants));
    const text = (name: string) => {
      const value = properties.get(name) ?? constants.get(name);
      return value === undefined ? '' : alternativesOf(value, constants).join(' / ');
    };
    const exitCode = text('exitCode') || '1';
    return [{ code: code.text, kind: text('kind'), exitCode, title: text('title'), remedy: text('remedy') }];
  });
}

function propertiesOf(node: Node | undefined, constants: Constants): readonly (readonly [string, Node])[] {
  if (node === undefined) return [];
  if (isIdentifier(node)) return propertiesOf(constants.get(node.text), constants);
  if (isAsExpression(node)) return propertiesOf(node.expression, constants);
  if (!isObjectLiteralExpression(node)) return [];
  return node.properties.flatMap((property) => {
    if (isSpreadAssignment(property)) return propertiesOf(property.expression, constants);
    if (isShorthandPropertyAssignment(property)) return [[property.name.getText(), property.name] as const];
    return isPropertyAssignment(property) ? [[property.name.getText(), property.initializer] as const] : [];
  });
}

/** Returns the texts that an expression can produce. Within a sentence, only the longest alternative is shown. */
function alternativesOf(node: Node, constants: Constants): readonly string[] {
  const below = (inner: Node) => alternativesOf(inner, constants);
  if (isStringLiteral(node) || isNoSubstitutionTemplateLiteral(node) || isNumericLiteral(node)) return [node.text];
  if (isArrowFunction(node)) return below(node.body);
  if (isBlock(node))
    return node.statements.filter(isReturnStatement).flatMap(({ expression }) => (expression ? below(expression) : []));
  if (isParenthesizedExpression(node) || isAsExpression(node)) return below(node.expression);
  if (isConditionalExpression(node)) return [...below(node.whenTrue), ...below(node.whenFalse)];
  if (isTemplateExpression(node)) {
    const longest = (texts: readonly string[]) => texts.toSorted((a, b) => b.length - a.length)[0] ?? '';
    const spans = node.templateSpans.map(({ expression, literal }) => longest(below(expression)) + literal.text);
    return [node.head.text + spans.join('')];
  }
  if (isCallExpression(node)) {
    const [name, noun] = [node.expression.getText(), node.arguments[1]];
    if (name === 'plural' && noun !== undefined && isStringLiteral(noun)) return [`{count} ${noun.text}(s)`];
    if (name.endsWith('StepId')) return ['{step}'];
  }
  const callee = isCallExpression(node) && node.arguments.length === 0 ? node.expression : node;
  const constant = isIdentifier(callee) ? constants.get(callee.text) : undefined;
  return constant === undefined ? [`{${variableOf(node)}}`] : below(constant);
}

/** Names a computed value after the first variable in it that is not a function. */
function variableOf(node: Node): string {
  const isCalled = (name: Node) => isCallExpression(name.parent) && name.parent.expression === name;
  const names = descendantsOf(node).filter(isIdentifier);
  return names.find((name) => !isCalled(name) && /^[a-z]/.test(name.text))?.text ?? 'details';
}
