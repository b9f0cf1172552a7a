import { describe, expect, it } from 'vitest';
import { millis } from '../../../core/values/millis.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import type { Row } from '../../screen/screen-row.ts';
import { viewAfter } from '../../testing/sample-run.ts';
import { lengthOf } from '../../text/fit-text.ts';
import { allPages } from '../all-pages.ts';
import { startNavigation } from '../navigation.ts';
import type { PageName } from '../page.ts';
import type { RackFacts } from '../rack-facts.ts';
import { sampleFacts, sampleMachine } from '../sample-facts.fixture.ts';
import { renderPage } from './render-page.ts';

const style = { isUtf8: true, hasColour: true };
const textOf = (row: Row) => row.map(({ text }) => text).join('');

function show(
  page: PageName,
  facts: RackFacts,
  { columns = 80, rows = 24, isUtf8 = true, cursor = '', more = {} } = {},
) {
  const browser = { ...startNavigation(page), ...more };
  const place = { ...browser.place, cursor, ...(page === 'machine' ? { machine: 'cp-1' } : {}) };
  return renderPage({ ...browser, place }, facts, { columns, rows }, millis(0), { ...style, isUtf8 }).map(textOf);
}

describe('a frame', () => {
  it.each([
    [80, 24],
    [300, 60],
    [40, 10],
  ])('of %i columns and %i rows fits on every page', (columns, rows) => {
    for (const { name } of allPages) {
      const lines = show(name, sampleFacts, { columns, rows });
      expect(lines, name).toHaveLength(rows - 1);
      for (const line of lines) expect(lengthOf(line)).toBeLessThan(columns);
    }
  });

  it('draws only the rows around the cursor', () => {
    const value = Array.from({ length: 1000 }, (_, at) => sampleMachine(`node-${at}`));
    const lines = show('machines', { ...sampleFacts, machines: { value } }, { cursor: 'node-500' });
    expect(lines).toHaveLength(23);
    expect(lines.some((line) => /^> . node-500 /.test(line))).toBe(true);
  });

  it('shows the truncated cells of the selected row in full', () => {
    const message = 'cp-2 is still joining etcd, and has no vote before it has read all that the others know';
    const checks = {
      value: [
        { severity: 'warning', part: 'etcd', kind: 'learner', says: message, next: 'rackwright status rack.yaml' },
      ],
    } as const;
    expect(
      show('checks', { ...sampleFacts, checks })
        .join('\n')
        .replaceAll(/\s+/g, ' '),
    ).toContain(message);
  });

  it('drops the least important columns first on a narrow terminal', () => {
    const value = [
      sampleMachine('cp-1', {
        held: 'two machines answer as cp-1, and neither is touched',
        system: { product: 'R660' },
      }),
    ];
    const headsAt = (columns: number) =>
      show('machines', { ...sampleFacts, machines: { value } }, { columns })[2]
        ?.trim()
        .split(/ +/);
    expect(headsAt(80)).toEqual(['MACHINE', 'STATE', 'ADDRESS', 'ACTIVITY']);
    expect(headsAt(200)).toContain('PRODUCT');
  });

  it('keeps the cursor visible among two-line rows, and shows its position', () => {
    const reason = 'pvc-0f3a9c1e on node-7 is not whole yet: the copy on node-8 is SyncTarget(42.10%)';
    const run = viewAfter(
      { type: 'run.started', command: 'rackwright upgrade', rack: 'rack-7', machines: [] },
      ...Array.from({ length: 30 }, (_, at) => ({
        type: 'step.waiting' as const,
        step: `upgrade/n${at}`,
        title: 'Upgrade it to Talos v1.13.9, and wait',
        machine: `n${at}`,
        reason,
      })),
    );
    for (const at of [0, 15, 29]) {
      const text = show('run', { ...sampleFacts, run, isRackBusy: true }, { cursor: `n${at}` }).join('\n');
      expect(text).toMatch(new RegExp(`\\n> . n${at} .*\\n +pvc-0f3a9c1e[^]*42\\.10%[^]*\\n${at + 1}/30 `));
    }
  });

  it('shows a long command in full before it is confirmed', () => {
    const words = ['power', 'off', ...Array.from({ length: 60 }, (_, at) => `node-${at}`), 'my rack.yaml'];
    const lines = show('machines', sampleFacts, { more: { proposal: { words } } });
    expect(lines).toHaveLength(23);
    expect(lines.join(' ')).toContain(`rackwright ${words.slice(0, -1).join(' ')} 'my rack.yaml'`);
  });

  it('marks stale data', () => {
    const problem = 'the keys cannot be read';
    const listed = { value: { heads: ['NAME'], rows: [] }, problem };
    const facts = {
      ...sampleFacts,
      machines: { ...sampleFacts.machines, problem },
      ...{ checks: { value: [], problem }, storage: listed, platform: listed, journal: listed },
    };
    for (const page of ['racks', 'machines', 'machine', 'checks', 'storage', 'platform', 'journal'] as const)
      expect(show(page, facts)[2], page).toMatch(mentions('the keys cannot be read'));
  });

  it('keeps the problem count in the title when the outcome is long', () => {
    const run = viewAfter(
      { type: 'run.started', command: 'rackwright up', rack: 'rack-7', machines: [] },
      { type: 'run.finished', outcome: 'all is well '.repeat(20), exitCode: 0 },
    );
    const checks = { value: [{ severity: 'critical', part: 'etcd', kind: 'lost', says: 'No majority.' }] } as const;
    expect(show('run', { ...sampleFacts, run, checks })[0]).toMatch(/\b1 \D+4\)$/);
  });

  it.each([true, false])('aligns columns with double-width names; UTF-8: %s', (isUtf8) => {
    const value = [sampleMachine('cp-1'), sampleMachine('東京-1')];
    const [one, other] = show('machines', { ...sampleFacts, machines: { value } }, { isUtf8 })
      .slice(3, 5)
      .map((line) => lengthOf(line.slice(0, line.indexOf('ready'))));
    expect(other).toBe(one);
  });

  it('shows locked machines with the reason', () => {
    const facts = { ...sampleFacts, machines: { value: [sampleMachine('cp-1', { locked: 'bad fan' })] } };
    expect(show('machines', facts).join('\n')).toMatch(mentions('cp-1', 'bad fan'));
    expect(show('machine', facts).join('\n')).toMatch(/Locked: +bad fan/);
  });

  it('shows the state as a word, and replaces control characters', () => {
    const facts = { ...sampleFacts, machines: { value: [sampleMachine('cp-1', { held: 'a \u001b[2J clone' })] } };
    const text = show('machines', facts, { isUtf8: false }).join('\n');
    expect(text).toMatch(/> = cp-1 +held/);
    expect(text).toContain('a ?[2J clone');
    expect(text).toMatch(/^[ -~\n]*$/);
  });

  it('shows what each machine is waiting for during a run', () => {
    const run = viewAfter(
      {
        type: 'run.started',
        command: 'rackwright up rack.yaml --yes',
        rack: 'rack-7',
        machines: [{ name: 'cp-1', role: 'controlplane' }],
      },
      { type: 'step.started', step: 'install/cp-1', title: 'Install Talos', machine: 'cp-1' },
    );
    const lines = show('run', { ...sampleFacts, run, isRackBusy: true });
    expect(lines[0]).toMatch(mentions('up', 0, 1));
    expect(lines.join('\n')).toMatch(/cp-1 +0\/1 +Install Talos/);
  });
});
