import type { RackFile } from './parse-rack-file.ts';

/**
 * Adds certificate fingerprints, keyed by machine name, to a rack file. With `all` (for those that the operator passes)
 * they override the file. With `where none was given` (for those read from consoles) the file wins.
 */
export const withFingerprints = (
  rackFile: RackFile,
  given: ReadonlyMap<string, string>,
  which: 'all' | 'where none was given' = 'all',
): RackFile => ({
  ...rackFile,
  spec: {
    ...rackFile.spec,
    machines: rackFile.spec.machines.map((entry) => {
      const fingerprint = given.get(entry.name);
      const isRetained = which !== 'all' && entry.fingerprint !== undefined;
      return fingerprint === undefined || isRetained ? entry : { ...entry, fingerprint };
    }),
  },
});
