import { Composer, type CST, type Document, type ErrorCode, Lexer, LineCounter, Parser } from 'yaml';
import { expandAliases } from './expand-aliases.ts';
import { tooDeep, YamlError, yamlLimits } from './yaml-limits.ts';

interface Position {
  readonly line: number;
  readonly column: number;
}

export interface YamlStream {
  /** After a syntax error: as much of the first document as could be parsed, with its aliases unexpanded. */
  readonly recovered?: Document | undefined;
  /** Empty if there is a problem. */
  readonly documents: readonly Document[];
  readonly problem?: Position & { readonly message: string };
  readonly positionOf: (offset: number) => Position;
}

/**
 * Parses YAML within `yamlLimits`, with aliases and merge keys expanded. With the `failsafe` schema every scalar is its
 * source text. Never throws and never quotes a value.
 */
export function readYaml(text: string, schema: 'failsafe' | 'core'): YamlStream {
  const lines = new LineCounter();
  const positionOf = (offset: number): Position => {
    const { line, col } = lines.linePos(offset);
    return { line, column: col };
  };
  try {
    const documents = [...new Composer({ schema, uniqueKeys: false }).compose(tokensOf(text, lines))];
    const [error] = documents.flatMap(({ errors }) => errors);
    if (error !== undefined) {
      const lastLines = text.split('\n', positionOf(error.pos[0]).line).slice(-2).join('\n');
      const cause = /[:-]\u00a0|^ *\u00a0/m.test(lastLines)
        ? 'a no-break space (U+00A0) stands where YAML needs a space'
        : causes[error.code];
      const message = `is not valid YAML: ${cause ?? 'unexpected text'}`;
      return { documents: [], recovered: documents[0], problem: { ...positionOf(error.pos[0]), message }, positionOf };
    }
    expandAliases(documents);
    return { documents, positionOf };
  } catch (thrown) {
    if (!(thrown instanceof YamlError)) throw thrown;
    return { documents: [], problem: { ...positionOf(thrown.offset), message: thrown.message }, positionOf };
  }
}

/** Stops at the depth limit, before the composer's recursion can overflow the stack. */
function* tokensOf(text: string, lines: LineCounter): Generator<CST.Token> {
  const parser = new Parser(lines.addNewLine);
  lines.addNewLine(0);
  for (const lexeme of new Lexer().lex(text)) {
    yield* parser.next(lexeme);
    // The stack also holds the document and the current scalar.
    if (parser.stack.length > yamlLimits.depth + 2) throw tooDeep(parser.offset);
  }
  yield* parser.end();
}

/** The parser's own messages may quote the text, which can be a secret. */
const causes: Readonly<Partial<Record<ErrorCode, string>>> = {
  BAD_ALIAS: 'an alias or anchor has no name; quote a value that starts with * or &',
  BAD_DQ_ESCAPE: 'unknown escape in double quotes; use single quotes for text with backslashes',
  BAD_INDENT: 'wrong indentation, or an unclosed [ or {',
  BAD_SCALAR_START: 'a value that starts with this character must be quoted',
  BLOCK_AS_IMPLICIT_KEY: 'wrong indentation, or an unquoted value that contains a colon and a space',
  BLOCK_IN_FLOW: 'an unclosed [ or {, or a missing comma',
  MISSING_CHAR: 'a closing quote, bracket, comma, colon or space is missing',
  MULTILINE_IMPLICIT_KEY: 'wrong indentation, or a key without a colon and a space',
  TAB_AS_INDENT: 'tabs are used for indentation; use spaces',
};
