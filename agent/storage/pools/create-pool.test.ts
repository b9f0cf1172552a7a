import { describe, expect, it } from 'vitest';
import { linstorRequests, readNodeDisks, sendToLinstor } from '../../../cluster/index.ts';
import { Journal } from '../../../core/journal/journal.ts';
import { inMaintenance } from '../../../core/machines/in-maintenance.fixture.ts';
import type { Disk } from '../../../core/machines/machine.ts';
import { runPlan } from '../../../core/plan/run-plan.ts';
import { barePool } from '../../../core/rack-spec/pools-of.ts';
import { seconds } from '../../../core/values/millis.ts';
import type { DiskId } from '../../../rack/machines/matching/resolve-disk.ts';
import { MemoryFiles } from '../../../test/fakes/memory-files.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { RecordedLinstor } from '../../../test/fakes/recorded-linstor.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { createPoolStep } from './create-pool.ts';

const vdb: Disk = {
  ...{ name: 'vdb', path: '/dev/vdb', serial: 'D1', sizeBytes: 2n ** 31n, transport: 'virtio' },
  ...{ rotational: true, readOnly: false, signatures: [] },
};
const entry = { name: 'n1', role: 'worker', address: '', disk: { serial: 'D0' }, storage: [{ serial: 'D1' }] } as const;

/** Machine n1 with a recorded LINSTOR. Each `run` acts as a separate process on the same journal. */
function desk({ approved = 'serial D1', linstor = new RecordedLinstor() } = {}) {
  const files = new MemoryFiles();
  const clock = new VirtualClock();
  const waited: string[] = [];
  const machine = { disk: vdb, polls: 0, onPoll: (_poll: number): void => undefined, onCreate: async () => {} };
  const run = async () => {
    const [pause, stop] = [new AbortController().signal, new AbortController().signal];
    const step = createPoolStep({
      entry,
      pool: barePool(entry.storage),
      isLocal: false,
      approved: [{ disk: vdb, id: approved as DiskId }],
      clock,
      async inspect(_entry, signal) {
        machine.onPoll(++machine.polls);
        const reportedDisks = await readNodeDisks(linstor.client, 'n1', signal);
        if (reportedDisks === undefined) throw new Error('there is no LINSTOR');
        const signatures = linstor.disk === 'pool' ? ['lvm2-pv'] : machine.disk.signatures;
        const disks = [{ ...machine.disk, signatures }];
        const talos = {
          ...inMaintenance,
          mode: 'configured',
          address: '',
          links: [],
          systemDisk: 'vda',
          addresses: [{ link: 'eth0', cidr: '10.0.0.1/24' }],
          disks,
        } as const;
        return { talos, linstor: reportedDisks, nodeAddresses: ['10.0.0.1'], elsewhere: new Set<string>() };
      },
      async create({ pool }, disks, signal) {
        const paths = disks.map(({ disk }) => disk.path);
        await sendToLinstor(linstor.client, linstorRequests.makePool('n1', pool, paths), signal);
        await machine.onCreate();
      },
    });
    const journal = await Journal.open('/journal', { files, clock });
    const { done, failed } = await runPlan({
      ...{ plan: [step], journal, clock, pollEvery: seconds(2), pause, stop },
      emit(event) {
        if (event.type === 'step.waiting') waited.push(event.reason);
      },
    });
    return failed[0]?.fault.code ?? done[0];
  };
  return { run, machine, linstor, waited, clock, files };
}

describe('createPoolStep', () => {
  it('requests the pool once and is done when LINSTOR reports it', async () => {
    const { run, linstor } = desk();
    expect([await run(), await run(), linstor.orders]).toEqual(['pool/n1', 'pool/n1', 1]);
  });

  it('refuses a disk other than the approved one', async () => {
    const { run, linstor } = desk({ approved: 'serial D9' });
    expect([await run(), linstor.orders]).toEqual(['installer/disk-changed', 0]);
  });

  it.each(['ext4', 'old-lvm'] as const)('sends no request when LINSTOR finds %s that Talos missed', async (disk) => {
    const { run, linstor } = desk({ linstor: new RecordedLinstor(disk) });
    expect([await run(), linstor.orders]).toEqual(['agent/disks-not-free', 0]);
  });

  it('rechecks right before the request, because the path may point to another disk by then', async () => {
    const { run, machine, linstor } = desk();
    machine.onPoll = (inspect) => {
      if (inspect === 2) machine.disk = { ...vdb, signatures: ['xfs'] };
    };
    expect([await run(), linstor.orders]).toEqual(['agent/disks-not-free', 0]);
  });

  it('finds the pool of a run that was killed before the response', async () => {
    const { run, machine, linstor } = desk();
    machine.onCreate = () => Promise.reject(new Error('SIGKILL'));
    expect(await run()).not.toBe('pool/n1');
    expect([await run(), linstor.orders]).toEqual(['pool/n1', 1]);
  });

  it('waits two minutes for the request of a killed run before repeating it', async () => {
    const { run, files, clock, linstor, waited } = desk();
    const journal = await Journal.open('/journal', { files, clock });
    await journal.append({ type: 'step.started', step: 'pool/n1' });
    expect([await run(), linstor.orders]).toEqual(['pool/n1', 1]);
    expect(waited).toEqual([mentioning('LINSTOR')]);
    expect(clock.monotonic()).toBeGreaterThanOrEqual(seconds(120));
  });
});
