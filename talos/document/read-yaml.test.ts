import { expect, it } from 'vitest';
import { readYaml } from './read-yaml.ts';

it('names a no-break space after a colon, which text copied from a web page often has', () => {
  expect(readYaml('a: 1\nb:\u00a02\nc: 3\n', 'core').problem).toMatchObject({
    line: 2,
    message: expect.stringContaining('U+00A0') as string,
  });
});

it('does not blame a no-break space inside a value', () => {
  expect(readYaml('a: b\u00a0c\n\td: 1\n', 'core').problem?.message).not.toContain('U+00A0');
});
