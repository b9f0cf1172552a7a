import { expect, it } from 'vitest';
import type { Severity } from '../../../core/status-line.ts';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { runCli } from '../../run-cli.ts';
import { type RackSummary, summarize, worstFirst } from './status-of-racks.ts';

const rack = (file: string, ...all: Severity[]) => ({
  file,
  ...summarize(all.map((severity) => ({ severity, part: 'etcd', kind: 'any', says: severity }))),
});

it('orders racks by their worst line, then by the number of problems', () => {
  const racks = [
    rack('healthy', 'ok'),
    rack('one', 'warning', 'ok'),
    { file: 'unread', severity: 'unknown', problems: 1, message: '' } as const,
    rack('two', 'warning', 'warning'),
    rack('paused', 'notice', 'ok'),
    rack('down', 'critical', 'notice'),
  ];
  expect(worstFirst(racks).map(({ file }) => file)).toEqual(['down', 'unread', 'two', 'one', 'paused', 'healthy']);
});

it('gives each rack that cannot be read a line of its own, and exits with 2', async () => {
  const world = new CliWorld();
  expect(await runCli(['status', 'a.yaml', 'b.yaml', '-o', 'json'], world)).toBe(2);
  expect((JSON.parse(world.said.out) as { items: RackSummary[] }).items).toMatchObject([
    { file: 'a.yaml', severity: 'unknown' },
    { file: 'b.yaml', severity: 'unknown' },
  ]);
});

it('refuses one state directory for several racks', async () => {
  expect(await runCli(['status', 'a.yaml', 'b.yaml', '--state', 'state'], new CliWorld())).toBe(4);
});
