import { expect, it } from 'vitest';
import type { StatusLine } from '../../core/status-line.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { renderStatus } from './render-status.ts';

it('shows the next command below each line, and at most three lines of one kind', () => {
  const unreachable = (id: number): StatusLine => ({
    ...{ severity: 'warning', part: 'machines', kind: 'machine-silent' },
    ...{ says: `node-${id} is silent.`, next: `rackwright describe machine node-${id}` },
  });
  const summary: StatusLine = { severity: 'ok', part: 'flux', kind: 'summary', says: 'Flux has applied a.' };
  const lines = [...[1, 2, 3, 4, 5].map(unreachable), summary];
  expect(renderStatus(lines, { isUtf8: true })).toEqual([
    ...[1, 2, 3].map((id) => `WARNING   node-${id} is silent.\n          → rackwright describe machine node-${id}`),
    mentioning(2, '-o wide'),
    'OK        Flux has applied a.',
  ]);
});
