import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import { inMaintenance } from '../../../core/machines/in-maintenance.fixture.ts';
import { type Disk, machineIdOf } from '../../../core/machines/machine.ts';
import { parseMac } from '../../../core/values/mac-address.ts';
import { inventoryPath, openInventory } from '../../../rack/index.ts';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { runCli } from '../../run-cli.ts';

const example = readFileSync('examples/three-nodes/rack.yaml', 'utf8');
const mac = parseMac('52:54:00:00:00:99')!;
let world: CliWorld;

const accept = async (...args: string[]) => {
  Object.assign(world.said, { out: '', err: '' });
  return { exitCode: await runCli(['node', 'accept', mac, ...args, '--state', '/state'], world), ...world.said };
};
const rackFile = () => world.files.readText('/work/rack.yaml');

/** A machine in maintenance mode, as recorded in the inventory by an earlier command. */
async function see(...serials: string[]) {
  const disks = serials.map(
    (serial, at): Disk => ({
      ...{ name: `nvme${at}n1`, path: `/dev/nvme${at}n1`, sizeBytes: 480n * 10n ** 9n, serial, transport: 'nvme' },
      ...{ rotational: false, readOnly: false, signatures: [] },
    }),
  );
  const links = [{ name: 'eno1', mac, isUp: true, isPhysical: true }];
  const observation = { address: '10.20.0.199', ...inMaintenance, links, disks };
  const inventory = await openInventory(inventoryPath('/state'), world.files);
  const { address } = observation;
  const lastReading = { observation, at: 0 };
  inventory.note({ id: machineIdOf(mac), macs: [mac], address, talos: observation, lastReading });
  await inventory.flush();
}

beforeEach(async () => {
  world = new CliWorld();
  await world.files.writeAtomically('/work/rack.yaml', example, 0o640);
});

describe('node accept', () => {
  it('shows the entry and writes it only after confirmation', async () => {
    await see('S-1');
    const { exitCode, out } = await accept('--dry-run');
    expect({ exitCode, out }).toMatchObject({ exitCode: 2, out: expect.stringContaining(`mac: ${mac}`) as string });
    expect(await accept()).toMatchObject({ exitCode: 3 });
    expect(await rackFile()).toBe(example);
    expect(await accept('--yes', '--name', 'big-1')).toMatchObject({ exitCode: 0 });
    expect(await rackFile()).toMatch(/- name: big-1\n +role: worker\n[^]* +disk: \{ serial: "S-1" \}\n/);
    expect(await world.files.mode('/work/rack.yaml')).toBe(0o640);
  });

  it('never chooses between disks', async () => {
    await see('S-1', 'S-2');
    const refused = await accept('--yes');
    expect(refused).toMatchObject({
      exitCode: 4,
      err: expect.stringMatching(/serial: "S-1"[^]*serial: "S-2"/) as string,
    });
    expect(await rackFile()).toBe(example);
    expect(await accept('--yes', '--disk', 'serial=S-2')).toMatchObject({ exitCode: 0 });
  });

  it('refuses an undiscovered machine, a listed machine and an address in use', async () => {
    expect((await accept('--yes')).err).toContain('rack/machine-unseen');
    await see('S-1');
    expect((await accept('--yes', '--address', '10.20.0.11')).exitCode).toBe(4);
    await accept('--yes', '--name', 'big-1');
    expect((await accept('--yes')).err).toMatch(mentions('big-1'));
  });
});
