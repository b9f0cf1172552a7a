import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { PlanView } from '../../../core/plan/plan-view.ts';
import { millis, minutes } from '../../../core/values/millis.ts';
import { foldView } from '../../run/fold-view.ts';
import { emptyView, type RunView } from '../../run/run-view.ts';
import { macOf, stamp } from '../../testing/sample-run.ts';
import { allPages } from '../all-pages.ts';
import { goTo, startNavigation } from '../navigation.ts';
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
  stamp({ type: 'boot.listening', interface: 'eth1', address: '10.0.0.1', services: ['proxyDhcp'] }),
  stamp({ type: 'plan.proposed', plan }),
  stamp({ type: 'plan.approved', plan: plan.digest }),
  stamp({ type: 'step.started', ...step('cp-1') }, 1),
  stamp({ type: 'step.done', ...step('cp-1'), alreadyDone: false }, 240),
  stamp({ type: 'step.started', ...step('node-1') }, 241),
  stamp(
    {
      type: 'step.waiting',
      ...step('node-1'),
      reason: 'cannot evict pod: PodDisruptionBudget shop/orders-db allows 0 disruptions (1/2 ready), waiting 3m',
      leftMillis: minutes(30),
    },
    250,
  ),
  stamp({ type: 'boot.decided', mac: macOf(9), firmware: 'uefi-http', decision: 'held: not in the rack file' }, 260),
  stamp(
    {
      ...{ type: 'boot.asked', mac: macOf(9), service: 'dhcp', message: 'discover' },
      ...{ firmware: 'uefi-http', architecture: 'amd64', isAnswered: false },
    },
    415,
  ),
].reduce(foldView, emptyView);

const listed = (heads: readonly string[], ...rows: readonly (readonly string[])[]) => ({
  value: {
    heads,
    rows: rows.map((cells) => ({
      id: cells.join(),
      cells,
      machines: names.filter((name) => cells[2]?.includes(name)),
    })),
  },
});

const facts: RackFacts = {
  ...sampleFacts,
  run,
  isRackBusy: true,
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
  storage: listed(
    ['KIND', 'NAME', 'NODE', 'STATE', 'PEERS', 'SEEN BY PEERS', 'PROBLEM'],
    [
      'volume',
      'pvc-0f3a9c1e',
      'cp-1',
      'SyncTarget(42%), 110 MB/s, done in 3m10s',
      'node-1 SyncTarget',
      'node-1 SyncSource',
      'replica on cp-1 is SyncTarget(42%)',
    ],
    ['pool', 'data', 'node-1', '2.1 TB of 3.84 TB free', '', '', ''],
    ['node', 'node-1', 'node-1', 'ONLINE', '', '', ''],
  ),
  platform: listed(
    ['LAYER', 'STATE', 'MESSAGE'],
    ['cilium', 'ready', ''],
    ['piraeus', 'waiting', 'waiting for cert-manager'],
  ),
  journal: listed(
    ['ENTRY', 'TIME', 'EVENT'],
    ['72', '2026-09-11T10:04:01.000Z', 'upgrade/node-1 started'],
    ['71', '2026-09-11T10:04:00.000Z', 'upgrade/cp-1 confirmed done'],
  ),
  gates: {
    value: [
      {
        ...{ gate: 'etcd-health', title: 'All etcd members are healthy', status: 'stop', machines: names },
        ...{ says: 'cp-3 has an alarm: NOSPACE.', hint: 'Run rackwright recover to free space.', isFinal: false },
      },
      { gate: 'drbd', title: 'No volume has its only replica here', status: 'pass', machines: names, isFinal: true },
    ],
  },
  checks: {
    value: [
      {
        severity: 'warning',
        part: 'kubernetes',
        kind: 'node-cordoned',
        machines: ['node-1'],
        says: 'Node node-1 is cordoned for an upgrade.',
      },
      { severity: 'ok', part: 'etcd', kind: 'summary', says: '3/3 members healthy, quorum 2.' },
      { severity: 'ok', part: 'certificates', kind: 'summary', says: 'Next certificate expiry: 364 days.' },
    ],
  },
};

const pages = allPages.map(({ name }) => name);
const sizes = [
  { columns: 80, rows: 24 },
  { columns: 200, rows: 50 },
];

it.each(sizes.flatMap((size) => pages.map((page) => ({ page, ...size }))))(
  'docs/screens has the current $page page at $columns columns',
  async ({ page, ...size }) => {
    const at = millis(Date.UTC(2026, 8, 11, 10, 7, 0));
    const rows = renderPage(
      page === 'machine' ? goTo(startNavigation('run'), { page, machine: 'node-1' }) : startNavigation(page),
      facts,
      size,
      at,
      { isUtf8: true, hasColour: false },
    );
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

it('the README shows the run page, with blank rows collapsed', () => {
  expect(readFileSync('README.md', 'utf8')).toContain(
    readFileSync('docs/screens/80x24/run.txt', 'utf8').replaceAll(/\n{3,}/g, '\n\n'),
  );
});
