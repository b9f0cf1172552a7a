import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { PlanView } from '../../../core/plan/plan-view.ts';
import { millis, minutes } from '../../../core/values/millis.ts';
import { foldView } from '../../run/fold-view.ts';
import { emptyView, type RunView } from '../../run/run-view.ts';
import { macOf, stamp } from '../../testing/sample-run.ts';
import { openBrowser } from '../browser.ts';
import type { PageName } from '../page.ts';
import type { RackFacts } from '../rack-facts.ts';
import { sampleFacts, sampleMachine } from '../sample-facts.fixture.ts';
import { renderPage } from './render-page.ts';

const names = ['cp-1', 'cp-2', 'cp-3', 'node-1', 'node-2'];
const role = (name: string) => (name.startsWith('cp') ? 'controlplane' : 'worker');
const step = (machine: string) => ({
  step: `upgrade/${machine}`,
  title: `Upgrade ${machine} to Talos v1.13.9`,
  machine,
});

const plan: PlanView = {
  rack: 'rack-7',
  digest: '3f9c2a10b7d8',
  machines: [],
  steps: names.map((name, at) => {
    const { step: id, ...rest } = step(name);
    return { id, ...rest, after: at === 0 ? [] : [step(names[at - 1] ?? '').step], estimatedMinutes: 9 };
  }),
};

const run: RunView = [
  stamp({
    type: 'run.started',
    command: 'rackwright upgrade rack.yaml',
    rack: 'rack-7',
    machines: names.map((name) => ({ name, role: role(name) })),
  }),
  stamp({ type: 'plan.proposed', plan }),
  stamp({ type: 'plan.approved', plan: plan.digest }),
  stamp({ type: 'step.started', ...step('cp-1') }, 1),
  stamp({ type: 'step.done', ...step('cp-1'), alreadyDone: false }, 240),
  stamp({ type: 'step.started', ...step('node-1') }, 241),
  stamp(
    {
      type: 'step.waiting',
      ...step('node-1'),
      reason: 'the budget shop/orders-db lets no pod go: 1 of 2 is ready, since 3m',
      leftMillis: minutes(30),
    },
    250,
  ),
  stamp(
    { type: 'boot.decided', mac: macOf(9), firmware: 'uefi-http', decision: 'held: it is not in the rack file' },
    260,
  ),
].reduce(foldView, emptyView);

const facts: RackFacts = {
  ...sampleFacts,
  run,
  isAtWork: true,
  places: {
    value: names.map((name, at) => ({ name, rack: at % 2 === 0 ? 'a1' : 'a2', unit: 30 - 2 * at })),
  },
  machines: {
    value: names.map((name, at) =>
      sampleMachine(name, {
        address: `10.0.0.${11 + at}`,
        ageSeconds: 4,
        memory: { totalMiB: 65_536, modules: [] },
        talos: { version: 'v1.13.9', mode: 'configured', readAt: '', ready: true, unmetConditions: [] },
      }),
    ),
  },
  gates: {
    value: [
      {
        ...{ gate: 'etcd-health', title: 'Every member of etcd is well', status: 'stop', machines: names },
        ...{ says: 'cp-3 has an alarm: NOSPACE.', hint: 'rackwright recover makes room.', isFinal: false },
      },
      { gate: 'drbd', title: 'No volume has its only copy here', status: 'pass', machines: names, isFinal: true },
    ],
  },
  checks: {
    value: [
      {
        severity: 'warning',
        part: 'kubernetes',
        kind: 'node-cordoned',
        says: 'Node node-1 takes no new pods: it is upgraded.',
      },
      { severity: 'ok', part: 'etcd', kind: 'summary', says: '3 of 3 members vote; 2 are needed.' },
      { severity: 'ok', part: 'certificates', kind: 'summary', says: 'The first certificate ends in 364 days.' },
    ],
  },
};

const pages = ['racks', 'machines', 'run', 'checks', 'help'] as const satisfies readonly PageName[];
const sizes = [
  { columns: 80, rows: 24 },
  { columns: 200, rows: 50 },
];

it.each(sizes.flatMap((size) => pages.map((page) => ({ page, ...size }))))(
  'the picture of the page $page in docs/screens is what it looks like on $columns columns',
  async ({ page, ...size }) => {
    const at = millis(Date.UTC(2026, 8, 11, 10, 7, 0));
    const rows = renderPage(openBrowser(page), facts, size, at, { isUtf8: true, hasColour: false });
    const picture = rows
      .map((row) =>
        row
          .map(({ text }) => text)
          .join('')
          .trimEnd(),
      )
      .join('\n');
    const name = `${size.columns}x${size.rows}/${page}`;
    await expect(`${picture}\n`).toMatchFileSnapshot(`../../../docs/screens/${name}.txt`);
  },
);

it('the README has the picture of a run, with one empty row for many', () => {
  expect(readFileSync('README.md', 'utf8')).toContain(
    readFileSync('docs/screens/80x24/run.txt', 'utf8').replaceAll(/\n{3,}/g, '\n\n'),
  );
});
