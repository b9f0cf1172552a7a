import { describe, expect, it } from 'vitest';
import { isCordoned } from '../../../cluster/index.ts';
import { disksWritten } from '../../../core/plan/plan-view.ts';
import { type InMemoryCommand, InMemoryRack } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { resetNode } from './run-reset.ts';

const reset: InMemoryCommand = (rack, _entry, options) => resetNode(rack, options);
const shownDisks = ({ events }: InMemoryRack) =>
  events.flatMap((event) => (event.type === 'plan.proposed' ? event.plan.machines.flatMap(disksWritten) : []));
const cordoned = ({ kubernetes }: InMemoryRack) =>
  kubernetes.nodes().flatMap((node) => (isCordoned(node) ? [node.metadata.name] : []));

describe('reset', () => {
  it('shows the disk that holds EPHEMERAL with everything else on it', async () => {
    const rack = await InMemoryRack.start();
    rack.machine('node-1').ephemeralOn = 'NVME-1';
    expect(await rack.run(reset, 'node-1')).toBe('done');
    expect(shownDisks(rack)).toMatchObject([
      { path: '/dev/sda' },
      { serial: 'NVME-1', signatures: ['xfs EPHEMERAL on sdb1', 'xfs u-data on sdb2'] },
    ]);
  });

  it('journals the partitions of a system disk that is identified by its slot', async () => {
    const rack = await InMemoryRack.start();
    rack.machine('node-1').systemSlot = 'pci-0000:00:04.0';
    expect(await rack.run(reset, 'node-1')).toBe('done');
    const kept = rack.journal.entries.flatMap(({ record }) => (record.type === 'disk.kept' ? [record.path] : []));
    expect(kept).toEqual(['/dev/sda']);
  });

  it('wipes nothing and uncordons the node if EPHEMERAL is on a different disk than when the plan was approved', async () => {
    const rack = await InMemoryRack.start();
    const machine = rack.machine('node-1');
    const outcome = await rack.run(reset, 'node-1', (step) => {
      if (step === 'drain/node-1') machine.ephemeralOn = 'NVME-1';
    });
    expect([outcome, machine.wipes, cordoned(rack)]).toEqual(['installer/system-disk-changed', 0, []]);
  });

  it('refuses before the cordon if the disk that holds EPHEMERAL cannot be identified', async () => {
    const rack = await InMemoryRack.start();
    rack.machine('node-1').ephemeralOn = '';
    expect([await rack.run(reset, 'node-1'), cordoned(rack)]).toEqual(['installer/volume-disk-unknown', []]);
  });

  it('reports that the node stays cordoned if it stops after leaving etcd', async () => {
    const rack = await InMemoryRack.start();
    await rack.run(reset, 'cp-3', (step, interrupt) => {
      if (step === 'leave-etcd/cp-3') interrupt();
    });
    expect(cordoned(rack)).toEqual(['cp-3']);
    expect(rack.events.at(-1)).toMatchObject({ type: 'plan.doubted', reason: mentioning('cp-3') });
  });

  it('does not take a slow etcd for permission to cordon the only control plane', async () => {
    const rack = await InMemoryRack.start({ controlPlanes: 1 });
    const etcdCluster = async () => ({ members: [], problems: ['cp-1 timed out'], doubts: [] }) as never;
    const slow: InMemoryCommand = (open, _entry, options) =>
      resetNode({ ...open, cluster: { ...open.cluster, etcdCluster } }, options);
    expect([await rack.run(slow, 'cp-1'), cordoned(rack)]).toEqual(['installer/etcd-silent', []]);
    expect(rack.events.map(({ type }) => type)).not.toContain('plan.approved');
  });

  it('refuses the only control plane before the approval and the cordon', async () => {
    const rack = await InMemoryRack.start({ controlPlanes: 1 });
    expect([await rack.run(reset, 'cp-1'), cordoned(rack)]).toEqual(['installer/quorum-in-danger', []]);
    expect(rack.events.map(({ type }) => type)).not.toContain('plan.approved');
  });
});
