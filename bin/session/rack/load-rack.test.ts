import { readFileSync } from 'node:fs';
import { beforeEach, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { Journal } from '../../../core/journal/journal.ts';
import { inMaintenance } from '../../../core/machines/in-maintenance.fixture.ts';
import { machineIdOf } from '../../../core/machines/machine.ts';
import { parseMac } from '../../../core/values/mac-address.ts';
import { inventoryPath, openInventory } from '../../../rack/index.ts';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { runCli } from '../../run-cli.ts';

const mac = parseMac('3c:ec:ef:6a:10:44')!;
const storage = {
  role: 'worker',
  selector: 'machine.disks.size() > 1',
  count: 4,
  addresses: '10.20.0.50-10.20.0.59',
  disk: { transport: 'nvme', maxSizeGB: 500 },
};
let world: CliWorld;

const run = async (...argv: string[]) => {
  Object.assign(world.said, { out: '', err: '' });
  const exitCode = await runCli([...argv, '--state', '/state'], world);
  return { exitCode, ...world.said };
};

beforeEach(async () => {
  world = new CliWorld();
  const { files } = world;
  const example = parse(readFileSync('examples/three-nodes/rack.yaml', 'utf8')) as object;
  await files.writeAtomically('/work/rack.yaml', stringify({ ...example, classes: { storage } }), 0o644);
  const journal = await Journal.open('/state/journal.jsonl', world);
  await journal.append({
    ...{ type: 'plan.approved', plan: 'one', by: 'flags', disks: {}, found: {} },
    settings: {
      'machines.storage-4.address': '10.20.0.53',
      'machines.storage-4.chosen': JSON.stringify({ class: 'storage', mac }),
    },
  });
  await journal.append({ type: 'step.confirmed', step: 'install/storage-4' });
  const inventory = await openInventory(inventoryPath('/state'), files);
  const observation = { ...inMaintenance, address: '10.20.0.53', mode: 'configured' as const, links: [] };
  inventory.note({ id: machineIdOf(mac), macs: [mac], lastReading: { at: 1, observation } });
  await inventory.flush();
});

it('every command knows an installed machine that a class selected by its name', async () => {
  expect((await run('get', 'machines', 'rack.yaml', '--cached', '-o', 'name')).out).toBe('machine/storage-4\n');
  const { exitCode, out } = await run('describe', 'machine', 'storage-4', 'rack.yaml', '--cached');
  expect([exitCode, out]).toEqual([0, expect.stringMatching(/^Name: +storage-4$/m)]);
  const listed = JSON.parse((await run('get', 'machines', 'rack.yaml', '--cached', '-o', 'json')).out) as {
    items: { held?: string }[];
  };
  expect(listed.items.map(({ held }) => held)).toEqual([undefined]);
  const requested = await run('netboot', 'once', 'rack.yaml', 'storage-4');
  expect(requested).toMatchObject({ exitCode: 0, out: mentioning('storage-4') });
  // Only for an installed machine is the request recorded, so that a second one finds it pending.
  expect((await run('netboot', 'once', 'rack.yaml', 'storage-4')).out).not.toBe(requested.out);
});
