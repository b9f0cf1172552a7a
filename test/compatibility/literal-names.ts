import type { Node } from 'typescript/unstable/ast';
import {
  isCallExpression,
  isFunctionDeclaration,
  isPropertyAssignment,
  isStringLiteral,
  isTemplateExpression,
  isVariableDeclaration,
} from 'typescript/unstable/ast/is';
import { descendantsOf, type Source } from './open-source.ts';

/** Lists the names that exist only as string literals: fault codes, ids and the kinds of status lines. */
export const literalNames = ({ modules }: Source): readonly string[] =>
  modules.flatMap(({ path, nodes }) => [
    ...nodes.flatMap(faultCodesIn),
    ...(hasIds.test(path) ? nodes.flatMap(idsIn) : []),
    ...(hasKinds.test(path) ? nodes.flatMap(kindsIn) : []),
  ]);

const hasIds = /^(agent|installer|rack|pxe\/doctor|cluster\/(catalog|services))\//;
const hasKinds = /^agent\/(status|recover)\//;

function faultCodesIn(node: Node): readonly string[] {
  if (!isCallExpression(node) || !/^define(Fault)?$/.test(node.expression.getText())) return [];
  const [code, definition] = node.arguments;
  if (code === undefined || definition === undefined || !isStringLiteral(code)) return [];
  const [, exitCode = '1'] = /\bexitCode: (\d+)/.exec(definition.getText()) ?? [];
  return [`fault ${code.text}`, `fault ${code.text} exits ${exitCode}`];
}

/** Finds gate, check and step ids: the literals of an `id` or `check` property, or of a declaration named for an id. */
function idsIn(node: Node): readonly string[] {
  if (!isPropertyAssignment(node) && !isVariableDeclaration(node) && !isFunctionDeclaration(node)) return [];
  const name = node.name?.getText() ?? '';
  const isCheckId = name === 'check' && isPropertyAssignment(node) && isStringLiteral(node.initializer);
  if (!isCheckId && !/^id$|^idOf$|[sS]tepId$/.test(name)) return [];
  return descendantsOf(node)
    .flatMap(patternOf)
    .map((id) => `id ${id}`);
}

const kindsIn = (node: Node): readonly string[] =>
  isPropertyAssignment(node) && node.name.getText() === 'kind'
    ? descendantsOf(node)
        .flatMap(patternOf)
        .filter((kind) => kind.includes('-'))
        .map((kind) => `kind ${kind}`)
    : [];

/** Returns the text of a literal that can be an id, with `*` for each substitution: `cordon/*`. */
function patternOf(node: Node): readonly string[] {
  const text = isTemplateExpression(node)
    ? [node.head, ...node.templateSpans.map(({ literal }) => literal)].map((part) => part.text).join('*')
    : isStringLiteral(node) && node.text;
  return text !== false && /^[a-z*][a-z0-9*/-]*$/.test(text) && /[a-z]/.test(text) ? [text] : [];
}
