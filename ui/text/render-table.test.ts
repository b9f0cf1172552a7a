import { describe, expect, it } from 'vitest';
import { renderTable } from './render-table.ts';

describe('renderTable', () => {
  it('sizes columns to their widest cell, without trailing spaces', () => {
    expect(
      renderTable(
        ['NAME', 'ROLE'],
        [
          ['node-1', 'controlplane'],
          ['n', ''],
        ],
        { isUtf8: true },
      ),
    ).toEqual(['NAME     ROLE', 'node-1   controlplane', 'n']);
  });

  it('replaces control characters in cells', () => {
    expect(renderTable(['MODEL'], [['a\u001b[2Jb\nc']], { isUtf8: true })).toEqual(['MODEL', 'a?[2Jb c']);
  });
});
