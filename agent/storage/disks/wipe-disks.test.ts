import { describe, expect, it } from 'vitest';
import { inMaintenance } from '../../../core/machines/in-maintenance.fixture.ts';
import { inspectNodeDisks, wipeNodeDisks } from '../../../node-agent/wipe/wipe-disks.ts';
import { SimDisk } from '../../../simulator/disk/sim-disk.ts';
import { nodePrograms } from '../../../simulator/node/node-programs.ts';
import type { Signature } from '../../../simulator/scenario.ts';
import { applyStep } from '../../../test/fakes/apply-step.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import type { MachineDiskObservation } from './inspect-disks.ts';
import { readDiskContents } from './read-disk-contents.ts';
import { wipeDisks } from './wipe-disks.ts';

const entry = { name: 'n1', role: 'worker', address: '10.0.0.1', disk: {}, storage: [{ serial: 'OLD' }] } as const;
const { signal } = new AbortController();
const past = { uncertain: false, confirmed: false };
const about = { model: '', sizeBytes: 2n ** 40n, transport: 'nvme', rotational: false };

/** Machine n1 with a leftover volume group on its only data disk. */
function machine(pools: readonly string[] = []) {
  const disk = new SimDisk({
    ...{ ...about, name: 'nvme1n1', path: '/dev/nvme1n1', serial: 'OLD' },
    signatures: [{ partition: 0, name: 'lvm2-pv' }],
  });
  const world = nodePrograms([disk]);
  const inspect = async (): Promise<MachineDiskObservation> => ({
    talos: {
      ...{ ...inMaintenance, mode: 'configured', address: '', links: [], systemDisk: 'nvme0n1' },
      addresses: [{ link: 'eth0', cidr: '10.0.0.1/24' }],
      disks: [{ ...about, name: 'nvme1n1', path: '/dev/nvme1n1', serial: 'OLD', readOnly: false, signatures: [] }],
    },
    ...{ nodeAddresses: ['10.0.0.1'], elsewhere: new Set<string>() },
    linstor: {
      ...{ nodes: [], free: [] },
      pools: pools.map((name) => ({ name, node: 'n1', kind: 'LVM_THIN', problems: [] })),
    },
  });
  const agent = {
    inspect: (_node: string, ...args: [Parameters<typeof inspectNodeDisks>[1], unknown?]) =>
      inspectNodeDisks(world, args[0]),
    empty: (_node: string, ...args: [Parameters<typeof inspectNodeDisks>[1], readonly string[], unknown?]) =>
      wipeNodeDisks(world, args[0], args[1]),
  };
  const held = async () => {
    const found = await readDiskContents(entry, await inspect(), agent, signal);
    return found.kind === 'known' ? found.disks : [];
  };
  return { disk, inspect, agent, held };
}

describe('wipeDisks', () => {
  it('removes the volume group, wipes the disk and is done once the agent finds it empty', async () => {
    const { disk, inspect, agent, held } = machine();
    const approved = await held();
    expect(approved).toMatchObject([
      { id: 'serial OLD', held: { holds: expect.arrayContaining([mentioning('old', 'data')]) as unknown } },
    ]);
    const step = wipeDisks({ entry, approved, inspect, agent });
    await applyStep(step);
    expect([disk.signatures, disk.isActive]).toEqual([[], false]);
    expect(await step.check(past, signal)).toEqual({ kind: 'done' });
  });

  it('does not wipe contents that appeared after approval', async () => {
    const { disk, inspect, agent, held } = machine();
    const step = wipeDisks({ entry, approved: await held(), inspect, agent });
    const more: Signature = { partition: 0, name: 'ext4' };
    disk.signatures = [...disk.signatures, more];
    await expect(step.check(past, signal)).rejects.toMatchObject({ code: 'agent/disks-hold-more' });
  });

  it('does not wipe a LINSTOR pool, even one that was just created', async () => {
    const approved = await machine().held();
    const pooled = machine(['data']);
    expect(await pooled.held()).toEqual([]);
    await expect(wipeDisks({ entry, approved, ...pooled }).check(past, signal)).rejects.toMatchObject({
      code: 'agent/disks-in-use',
    });
    const [gate] = wipeDisks({ entry, approved, ...pooled }).gates ?? [];
    expect(await gate?.check(approved, signal)).toMatchObject({ kind: 'wait' });
  });
});
