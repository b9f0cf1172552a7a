import type { ConfigReader } from './config-reader.ts';

/** One of Talos' validation rules for a document, or for the section at a path. */
export type Rule = (document: ConfigReader) => void;
export type RulesByKind = Readonly<Record<string, readonly Rule[]>>;

/** Whether a value is present and not empty. */
export const isSet = (document: ConfigReader, path: string): boolean =>
  document.text(path) !== '' || document.below(path).length > 0;

/** Expands each `[]` in a path to the items of that list. */
export function pathsOf(document: ConfigReader, pattern: string): string[] {
  const at = pattern.indexOf('[]');
  if (at === -1) return [pattern];
  return document.below(pattern.slice(0, at)).flatMap(({ path }) => pathsOf(document, path + pattern.slice(at + 2)));
}

export const required =
  (...patterns: readonly string[]): Rule =>
  (document) => {
    for (const path of patterns.flatMap((pattern) => pathsOf(document, pattern)))
      if (!isSet(document, path)) document.refuse(path, 'is required');
  };

/** Checks a value only if it is set. */
export const valid =
  (pattern: string, test: RegExp | ((text: string) => boolean), message: string): Rule =>
  (document) => {
    for (const path of pathsOf(document, pattern)) {
      const text = document.text(path);
      if (text !== '' && !(test instanceof RegExp ? test.test(text) : test(text))) document.refuse(path, message);
    }
  };

export const between = (pattern: string, least: number, most: number): Rule =>
  valid(pattern, (text) => Number(text) >= least && Number(text) <= most, `must be from ${least} to ${most}`);

export const atMostOne =
  (...paths: readonly string[]): Rule =>
  (document) => {
    const [first, second] = paths.filter((path) => isSet(document, path));
    if (second !== undefined) document.refuse(second, `cannot be combined with ${first}`);
  };

export const notNegative = (path: string): Rule => valid(path, /^[^-]/, 'must not be negative');
