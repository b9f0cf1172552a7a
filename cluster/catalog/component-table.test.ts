import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { platformSettings } from '../../core/rack-spec/keys/platform.ts';
import { catalog } from './catalog.ts';
import type { Component } from './component.ts';
import { flux } from './flux/flux.ts';
import { selectComponents } from './select-components.ts';
import { formatRange } from './support-warnings.ts';

const page = new URL('../../docs/platform.md', import.meta.url);

const smallestProfile = ({ id }: Component) =>
  (['minimal', 'distro', 'full'] as const).find((profile) =>
    selectComponents(platformSettings.parse({ profile }), 'none').components.some((one) => one.id === id),
  );

const rowOf = (one: Component) => {
  const { id, title, purpose, chart, manifest, license = '', upstream, note, needs = [] } = one;
  const source = chart ?? manifest;
  const name = `\`${id}\``;
  const what = `${title}: ${purpose}${upstream === undefined ? '' : ` (upstream is ${upstream})`}${note === undefined ? '' : `. ${note}`}`;
  return [
    name,
    what,
    source?.version ?? '',
    source === undefined ? '' : formatRange(one.kubernetes ?? flux.kubernetes) + (one.kubernetes ? '' : '†'),
    one.endOfLife ?? '',
    source === undefined ? '' : ((source.digest ?? source.commit)?.slice(0, 12) ?? 'only by `pin`'),
    license,
    needs.join(', '),
    one === flux ? 'always' : (smallestProfile(one) ?? 'by `with`'),
    one.isRetained ? 'stays' : 'is pruned',
  ];
};

it('matches the table in docs/platform.md', async () => {
  const rows = [
    [
      'component',
      'purpose',
      'version',
      'Kubernetes',
      'end of life',
      'digest or commit',
      'licence',
      'needs',
      'from profile',
      'when removed later',
    ],
    ['---', '---', '---', '---', '---', '---', '---', '---', '---', '---'],
    ...[flux, ...catalog].map(rowOf),
  ];
  const table = rows.map((row) => `| ${row.join(' | ')} |`).join('\n');
  const text = readFileSync(page, 'utf8').replace(
    /( regenerates it\. -->\n)[^]*(\n<!-- components end -->)/,
    (_, before: string, after: string) => `${before}\n${table}\n${after}`,
  );
  await expect(text).toMatchFileSnapshot(page.pathname);
});
