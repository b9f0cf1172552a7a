import { describe, expect, it } from 'vitest';
import { millis } from '../../../core/values/millis.ts';
import type { Row } from '../../screen/screen-row.ts';
import { viewAfter } from '../../testing/sample-run.ts';
import { lengthOf } from '../../text/fit-text.ts';
import { allPages } from '../all-pages.ts';
import { openBrowser } from '../browser.ts';
import type { PageName } from '../page.ts';
import type { RackFacts } from '../rack-facts.ts';
import { sampleFacts, sampleMachine } from '../sample-facts.fixture.ts';
import { renderPage } from './render-page.ts';

const look = { isUtf8: true, hasColour: true };
const textOf = (row: Row) => row.map(({ text }) => text).join('');

function show(page: PageName, facts: RackFacts, { columns = 80, rows = 24, isUtf8 = true, cursor = '' } = {}) {
  const browser = openBrowser(page);
  const place = { ...browser.place, cursor, machine: page === 'machine' ? 'cp-1' : '' };
  return renderPage({ ...browser, place }, facts, { columns, rows }, millis(0), { ...look, isUtf8 }).map(textOf);
}

describe('a frame', () => {
  it.each([
    [80, 24],
    [300, 60],
    [40, 10],
  ])('of %i columns and %i rows fits, whatever page is shown', (columns, rows) => {
    for (const { name } of allPages) {
      const lines = show(name, sampleFacts, { columns, rows });
      expect(lines, name).toHaveLength(rows - 1);
      for (const line of lines) expect(lengthOf(line)).toBeLessThan(columns);
    }
  });

  it('draws only the rows around the cursor, however many machines there are', () => {
    const value = Array.from({ length: 1000 }, (_, at) => sampleMachine(`node-${at}`));
    const lines = show('machines', { ...sampleFacts, machines: { value } }, { cursor: 'node-500' });
    expect(lines).toHaveLength(23);
    expect(lines.some((line) => /^> . node-500 /.test(line))).toBe(true);
  });

  it('tells whole what a column had to cut of the row under the cursor', () => {
    const says = 'cp-2 is still joining etcd, and has no vote before it has read all that the others know';
    const checks = {
      value: [{ severity: 'warning', part: 'etcd', kind: 'learner', says, next: 'rackwright status rack.yaml' }],
    } as const;
    expect(
      show('checks', { ...sampleFacts, checks })
        .join('\n')
        .replaceAll(/\s+/g, ' '),
    ).toContain(says);
  });

  it('says the state of a machine in a word, and lets no name steer the terminal', () => {
    const facts = { ...sampleFacts, machines: { value: [sampleMachine('cp-1', { held: 'a \u001b[2J clone' })] } };
    const text = show('machines', facts, { isUtf8: false }).join('\n');
    expect(text).toMatch(/> = cp-1 +held/);
    expect(text).toContain('a ?[2J clone');
    expect(text).toMatch(/^[ -~\n]*$/);
  });

  it('shows while somebody is at work what each machine waits for', () => {
    const run = viewAfter(
      {
        type: 'run.started',
        command: 'rackwright up rack.yaml --yes',
        rack: 'rack-7',
        machines: [{ name: 'cp-1', role: 'controlplane' }],
      },
      { type: 'step.started', step: 'install/cp-1', title: 'Install Talos', machine: 'cp-1' },
    );
    const lines = show('run', { ...sampleFacts, run, isAtWork: true });
    expect(lines[0]).toContain('up: 0 of');
    expect(lines.join('\n')).toMatch(/cp-1 +0\/1 +Install Talos/);
  });
});
