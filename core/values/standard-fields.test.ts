import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { gateNames } from '../plan/gate-names.ts';
import { standardFields, withStandardFields } from './standard-fields.ts';

describe('withStandardFields', () => {
  it('adds the standard name beside the released one, at any depth', () => {
    expect(withStandardFields({ items: [{ gate: 'machine-well', says: 'not ready' }] })).toEqual({
      items: [{ gate: 'machine-well', gateName: 'machine-healthy', says: 'not ready', message: 'not ready' }],
    });
  });

  it('leaves journal records, keys that are data and existing fields unchanged', () => {
    const value = { record: { says: 'a' }, sees: { runs: 'Connected' }, says: 'b', message: 'c' };
    expect(withStandardFields(value)).toEqual({ ...value, peers: value.sees });
  });

  it.each([...standardFields, ...gateNames])('is documented: %s is %s', (released, standard) => {
    expect(readFileSync('docs/output.md', 'utf8')).toContain(`| \`${standard}\` | \`${released}\` |`);
  });
});
