import { expect, it } from 'vitest';
import { millis } from '../../../core/values/millis.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { macOf, viewAfter } from '../../testing/sample-run.ts';
import { textOf } from '../page.ts';
import type { RackFacts } from '../rack-facts.ts';
import { sampleFacts, sampleMachine } from '../sample-facts.fixture.ts';
import { contentAt } from '../visible-rows.ts';

const show = (machine: string, facts: Partial<RackFacts>) =>
  contentAt({ page: 'machine', machine, filter: '' }, { ...sampleFacts, ...facts }, millis(0), {
    isUtf8: true,
    hasColour: false,
  })
    .rows.map(({ cells }) => textOf(cells[0]))
    .join('\n');

const listed = (what: string) => ({
  value: {
    heads: ['WHAT'],
    rows: ['node-1', 'node-10'].map((name) => ({ id: name, cells: [`${what} of ${name}`], machines: [name] })),
  },
});

it('shows the checks, storage and journal of this machine only', () => {
  const warn = (name: string) =>
    ({
      severity: 'warning',
      part: 'kubernetes',
      kind: 'cordoned',
      machines: [name],
      says: `No pod goes to ${name}.`,
    }) as const;
  const checks = { value: [warn('node-1'), warn('node-10')] };
  const text = show('node-1', { checks, storage: listed('a pool'), journal: listed('an entry') });
  expect(text).toMatch(/Checks:\n.*No pod goes to node-1[^]*Storage:\n +a pool of node-1[^]*an entry of node-1/);
  expect(text).not.toContain('node-10');
});

it('shows a boot from an earlier run', () => {
  const from = { mac: macOf(1), firmware: 'BIOS' };
  const { boots } = viewAfter(
    { type: 'boot.decided', ...from, machine: 'cp-1', decision: 'iPXE' },
    { type: 'boot.asked', ...from, service: 'dhcp', message: 'discover', architecture: 'amd64', isAnswered: true },
  );
  expect(show('cp-1', { boots: { value: boots } })).toMatch(mentions('2026-09-11 10:00:01', 'BIOS', 'amd64', 67));
});

it('ends with the kernel log, with times and error priorities', () => {
  const value = [
    'user: warning: [2026-09-11T10:00:01.5Z]: [talos] machine is running',
    'kern:     err: [2026-09-11T10:00:02.5Z]: nvme0: I/O timeout',
  ];
  expect(show('cp-1', { kernel: { value } })).toMatch(
    /\n {2}10:00:01 \[talos\] machine is running\n {2}10:00:02 err: nvme0: I\/O timeout$/,
  );
});

it('shows the disk contents of an unknown machine before it is accepted', () => {
  const disk = { name: 'sda', path: '/dev/sda', sizeBytes: '1000', rotational: false, readOnly: false };
  const disks = [{ ...disk, signatures: ['ext4 on sda1'] }];
  const { name: _, ...stranger } = sampleMachine('x', { macs: [macOf(9)], disks });
  expect(show(macOf(9), { machines: { value: [stranger] } })).toMatch(/\/dev\/sda.*\n +ext4 on sda1/);
});
