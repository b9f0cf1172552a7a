import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

interface LockedPackage {
  readonly version: string;
  readonly integrity?: string;
  readonly hasInstallScript?: boolean;
}

const read = (path: string): unknown => JSON.parse(readFileSync(path, 'utf8'));
const { allowScripts } = read('package.json') as { allowScripts: Record<string, boolean> };
const { packages } = read('package-lock.json') as { packages: Record<string, LockedPackage> };
const dependencies = Object.entries(packages).filter(([path]) => path !== '');
const nameOf = ([path]: readonly [string, unknown]) => path.slice(path.lastIndexOf('node_modules/') + 13);

it('libraries are development dependencies, because the bundle already contains them', () => {
  expect(read('package.json')).not.toHaveProperty('dependencies');
});

describe('packages installed by npm ci', () => {
  it('are all pinned by hash', () => {
    expect(dependencies.length).toBeGreaterThan(100);
    expect(dependencies.filter(([, { integrity }]) => !integrity?.startsWith('sha512-')).map(nameOf)).toEqual([]);
  });

  it('name no registry host', () => {
    expect(dependencies.filter(([, one]) => 'resolved' in one).map(nameOf)).toEqual([]);
  });

  it('have only explicitly listed install scripts, all of which are denied', () => {
    const scripted = dependencies.filter(([, { hasInstallScript }]) => hasInstallScript === true).map(nameOf);
    expect(scripted.toSorted()).toEqual(Object.keys(allowScripts).toSorted());
    expect(Object.values(allowScripts)).not.toContain(true);
  });

  it('include the same Node version for both architectures', () => {
    const versions = ['x64', 'arm64'].map((cpu) => packages[`node_modules/node-linux-${cpu}`]?.version);
    expect(versions).toEqual([expect.stringMatching(/^24\./), versions[0]]);
  });
});
