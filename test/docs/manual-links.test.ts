import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { productFolders } from '../compatibility/open-source.ts';
import { manualPages } from './manual-pages.ts';

const withoutCodeBlocks = (text: string): string => text.replaceAll(/^ *```[^]*?^ *```/gm, '');

/** The anchors that GitHub derives from the headings. */
const anchorsOf = (text: string): readonly string[] =>
  [...withoutCodeBlocks(text).matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );

function exists(from: string, link: string): boolean {
  const [file = '', anchor] = link.split('#');
  const path = file === '' ? from : join(dirname(from), file);
  return existsSync(path) && (anchor === undefined || anchorsOf(manualPages.get(path) ?? '').includes(anchor));
}

describe('links', () => {
  it.each([...manualPages])('in %s lead to existing files and headings', (path, text) => {
    const links = [...withoutCodeBlocks(text).matchAll(/\]\((?!\w+:)([^)\s]+)\)/g)].map(([, link = '']) => link);
    expect(links.filter((link) => !exists(path, link))).toEqual([]);
  });

  it('from messages and comments lead to existing pages', () => {
    const links = globSync(`{${productFolders.join(',')}}/**/*.ts`).flatMap(
      (path) => readFileSync(path, 'utf8').match(/(?<![\w/])docs\/[\w/-]+\.md(#[\w-]+)?/g) ?? [],
    );
    expect(links).not.toEqual([]);
    expect(links.filter((link) => !exists('README.md', link))).toEqual([]);
  });
});
