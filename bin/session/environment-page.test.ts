import { globSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

const page = readFileSync('docs/environment.md', 'utf8');
const sources = globSync('{core,pxe,talos,cluster,rack,installer,agent,ui,bin}/**/*.{ts,tsx}')
  .filter((path) => !/\.test\.tsx?$|^talos\/gen\/|\/testing\/|^bin\/demo/.test(path))
  .map((path) => readFileSync(path, 'utf8'))
  .filter((text) => /\benv\b/.test(text));

/** Set by Rackwright itself before React loads. */
const written = ['NODE_ENV'];

describe('the environment variable reference', () => {
  it('lists exactly the variables that are read', () => {
    const envPattern = /(?:\benv\[|\bisSet\()'([A-Z][A-Z_]+)'|'(LC_[A-Z]+|LANG)'/g;
    const read = new Set(
      sources.flatMap((text) => [...text.matchAll(envPattern)].map(([, one, other]) => one ?? other)),
    );
    const documented = [...page.matchAll(/^\|([^|]+)\|/gm)].flatMap(
      ([, cell = '']) => cell.match(/[A-Z][A-Z_]+/g) ?? [],
    );
    expect([...new Set(documented)].toSorted()).toEqual(
      [...read].filter((name) => !written.includes(name ?? '')).toSorted(),
    );
  });

  it('is not bypassed by another way of reading the environment', () => {
    for (const text of sources) expect(text).not.toMatch(/\benv\.[A-Z]/);
  });
});
