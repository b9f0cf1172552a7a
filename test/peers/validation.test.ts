import fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { validateConfig } from '../../talos/validate/validate-config.ts';
import { type PatchOracle, patchOracle, patchOracles } from './patch-oracle.ts';
import { singleChanges, type ValidationCase, validationCases } from './validation-cases.ts';

describe.each(patchOracles)('Talos $talos', (version) => {
  const { minor } = version;
  let oracle: PatchOracle;

  beforeAll(async () => {
    oracle = await patchOracle(version);
  });

  const compare = async (cases: readonly ValidationCase[]) => {
    const { configs } = await oracle({ configs: cases.map(({ yaml }) => yaml) });
    const seen = { taken: 0, refused: 0 };
    for (const [at, { loadError, errors }] of configs.entries()) {
      const { yaml, made } = cases[at]!;
      const theirs = [...(loadError === '' ? [] : [loadError]), ...errors];
      const ours = validateConfig(yaml, { minor }).map(({ path, message }) => `${path}: ${message}`);
      seen[theirs.length === 0 ? 'taken' : 'refused']++;
      const story = `${JSON.stringify(made)}\nTalos: ${theirs.join('; ')}\nwe: ${ours.join('; ')}\n${yaml}`;
      expect(ours.length > 0, story).toBe(theirs.length > 0);
    }
    return seen;
  };

  it('accepts and rejects the same single changes to a valid config as Rackwright', async () => {
    const seen = await compare(singleChanges);
    expect(Math.min(seen.taken, seen.refused)).toBeGreaterThan(60);
  });

  it('accepts and rejects the same combinations of changes', async () => {
    const seen = await compare(fc.sample(validationCases, { numRuns: 600, seed: 4 }));
    expect(Math.min(seen.taken, seen.refused)).toBeGreaterThan(60);
  });
});
