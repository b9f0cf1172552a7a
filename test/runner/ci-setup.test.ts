import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { suites } from './suites.ts';

const script = readFileSync('.ci/run', 'utf8');

/** The script checks for these and stops, or they are part of Debian. */
const notInstalled = ['root', 'go', 'micromamba', 'apt-get', 'dpkg-deb', '/dev/net/tun'];

it('.ci/run installs the package of every prerequisite', () => {
  const debian = /^packages=\(([^)]*)\)/m.exec(script)?.[1]?.split(/\s+/) ?? [];
  const python = [...script.matchAll(/^pip_install .* '?([\w-]+)\S*==/gm)].map(([, name]) => name);
  const missing = suites
    .flatMap(({ needs }) => needs)
    .filter(({ what }) => !notInstalled.includes(what))
    .filter(({ from }) => !(from.endsWith(' on PyPI') ? python : debian).includes(/^[\w-]+/.exec(from)?.[0]));
  expect(missing.map(({ what }) => what)).toEqual([]);
});
