import { globSync, readFileSync } from 'node:fs';

/** The text of every page of the manual, by its path from the repository root. */
export const manualPages: ReadonlyMap<string, string> = new Map(
  globSync(['*.md', 'docs/**/*.md']).map((path) => [path, readFileSync(path, 'utf8')]),
);
