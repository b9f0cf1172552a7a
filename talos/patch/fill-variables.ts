import { type Document, isMap, isScalar, isSeq, type Scalar } from 'yaml';
import { markAsFilled } from '../diff/filled-values.ts';
import { textOf } from '../document/config-document.ts';
import { readYaml } from '../document/read-yaml.ts';

export interface FilledPatch {
  readonly text: string;
  readonly problems: readonly { readonly line: number; readonly message: string }[];
}

/** Keys and JSON patch paths that hold scripts and manifests, which have their own use for `${…}`. */
const verbatimPaths = /(^|\/)(contents?|manifest|pods?|udev|rules|args|command|entrypoint|userData)(\/|$)/;
const reference = /\$(\$?)\{([^}]*)\}/g;
const variableName = /^[A-Za-z_]\w*$/;

/**
 * Replaces `${NAME}` in the values of a patch, and `$${NAME}` with the literal `${NAME}`. In a script or manifest, only a
 * value that is nothing but one variable is filled. A value cannot change the structure of the patch or its line numbers.
 * `valueOf` returns `undefined` for an unset variable.
 */
export function fillVariables(text: string, valueOf: (name: string) => string | undefined): FilledPatch {
  const problems: FilledPatch['problems'][number][] = [];
  if (!text.includes('${')) return { text, problems };
  const { documents, positionOf } = readYaml(text, 'failsafe');
  const edits = new Map<number, { end: number; text: string }>();
  visitScalars(documents, (scalar, path) => {
    const [start = 0, end = 0] = scalar.range ?? [];
    const written = textOf(scalar);
    if (edits.has(start) || isVerbatim(written, path)) return;
    const refuse = (message: string) => {
      problems.push({ line: positionOf(start).line, message });
      return '';
    };
    const value = written.replaceAll(reference, (whole, escape: string, name: string) => {
      if (escape !== '') return whole.slice(1);
      if (!variableName.test(name))
        return refuse('has a ${…} that is not a plain ${NAME}; write $${…} for the literal text');
      if (/^\/(apiVersion|kind|name)$/.test(path))
        return refuse(`uses \${${name}} to identify a document, which plans would show`);
      return (
        valueOf(name) ||
        refuse(
          `uses \${${name}}, which is unset or empty; set it in the environment or in variablesFile, or write $\${${name}} for the literal text`,
        )
      );
    });
    if (value === written || problems.length > 0) return;
    if (/(?<!\$)\$\{/.test(written)) markAsFilled(value);
    const lineBreaks = scalar.type?.startsWith('BLOCK') ? text.slice(start, end).replaceAll(/[^\n]/g, '') : '';
    edits.set(start, { end, text: renderScalar(value, scalar.type === 'PLAIN') + lineBreaks });
  });
  const ordered = [...edits].toSorted(([one], [other]) => one - other);
  const pieces = ordered.map(([start, edit], at) => text.slice(ordered[at - 1]?.[1].end ?? 0, start) + edit.text);
  return { text: pieces.join('') + text.slice(ordered.at(-1)?.[1].end ?? 0), problems };
}

const isVerbatim = (text: string, path: string): boolean => verbatimPaths.test(path) && !/^\$?\$\{\w+\}$/.test(text);

/** Returns the text that `fillVariables` turns into this value. `path` is like `/machine/files/content`. */
export const escapeVariables = (text: string, path: string): string =>
  isVerbatim(text, path) ? text : text.replaceAll(/\$\{[^}]*\}/g, (found) => `$${found}`);

/** An unquoted variable may give a number or a boolean. JSON strings are valid YAML. */
const renderScalar = (value: string, isPlain: boolean): string =>
  isPlain && /^(?!null$)\w[\w.-]*$/i.test(value) ? value : JSON.stringify(value);

/** Marks the values of a decrypted patch that its encrypted form does not show. */
export function markDecryptedValues(encrypted: string, decrypted: string): void {
  const clear = new Set<string>();
  visitScalars(readYaml(encrypted, 'failsafe').documents, (scalar) => clear.add(textOf(scalar)));
  visitScalars(readYaml(decrypted, 'failsafe').documents, (scalar, path) => {
    if (!clear.has(textOf(scalar)) && !/^\/(version|apiVersion|kind|name)$/.test(path)) markAsFilled(textOf(scalar));
  });
}

/** Visits every value with its keys, as in `/machine/files/content`. */
function visitScalars(documents: readonly Document[], visit: (scalar: Scalar, path: string) => void): void {
  const walk = (node: unknown, path: string): void => {
    if (isScalar(node)) visit(node, path);
    else if (isSeq(node)) for (const item of node.items) walk(item, path);
    else if (isMap(node)) {
      const pointer = path === '' && node.has('op') ? textOf(node.get('path', true)) : undefined;
      for (const { key, value } of node.items)
        walk(value, pointer !== undefined && textOf(key) === 'value' ? pointer : `${path}/${textOf(key)}`);
    }
  };
  for (const { contents } of documents) walk(contents, '');
}
