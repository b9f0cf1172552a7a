import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { listServices } from './list-services.ts';

const page = new URL('../../docs/services.md', import.meta.url);

it('matches the table in docs/services.md for three nodes', async () => {
  const rows = [
    ['kind', 'description', 'values and defaults', 'needs'],
    ['---', '---', '---', '---'],
    ...listServices(rackWith({})).map(({ kind, purpose, values, needs }) => [
      `\`${kind}\``,
      purpose,
      values.map(({ name, standard }) => `\`${name}${standard === undefined ? '' : `=${standard}`}\``).join(' '),
      needs.filter((id) => id !== 'storage').join(', '),
    ]),
  ];
  const table = rows.map((row) => `| ${row.join(' | ')} |`).join('\n');
  const text = readFileSync(page, 'utf8').replace(
    /( regenerates it\. -->\n)[^]*(\n<!-- services end -->)/,
    (_, before: string, after: string) => `${before}\n${table}\n${after}`,
  );
  await expect(text).toMatchFileSnapshot(page.pathname);
});
