import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { supportedTalosMinors } from '../../core/rack-spec/supported-versions.ts';
import { isSensitive, isServed } from './resource-types.ts';

it.each(supportedTalosMinors)(
  'simulated Talos %s serves every type that Rackwright reads, with the real sensitivity',
  async (minor) => {
    const url = new URL(`../../talos/testdata/resources-${minor}.txt`, import.meta.url);
    const real = (await readFile(url, 'utf8')).trimEnd().split('\n');
    const simulated = real.map((line) => {
      const [type = ''] = line.split(' ');
      const access = isSensitive(type, `${minor}.0`) ? 'sensitive' : 'open';
      return `${type} ${isServed(type, `${minor}.0`) ? access : 'missing'}`;
    });
    expect(simulated).toEqual(real.map((line) => line.replace(/^(\S+) \S+ (\S+).*$/, '$1 $2')));
  },
);
