import { expect, it, vi } from 'vitest';
import { parse, stringify } from 'yaml';
import { connectKube, readStorage } from '../../../cluster/index.ts';
import { SimDisk } from '../../../simulator/disk/sim-disk.ts';
import { startLinstor } from '../../../simulator/linstor/start-linstor.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { mentioning } from '../../fakes/mentions.ts';
import { hangLimit } from '../../runner/hang-limit.ts';
import { expectExit, expectNoChanges } from '../harness/expect-exit.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 1, workers: 2 };
const storage: Readonly<Record<string, readonly object[]>> = {
  'node-1': [{ serial: 'S64GNE0T700211' }, { wwid: 'naa.5000c500a1b2c3d4' }],
  // It holds an old volume group.
  'node-2': [{ serial: 'S64GNE0T700221' }],
};

function withStorage(text: string, disks = storage): string {
  const file = parse(text) as { machines: { name: string }[] };
  const machines = file.machines.map((one) => ({ ...one, ...(one.name in disks && { storage: disks[one.name] }) }));
  return stringify({ ...file, machines, nodeAgent: 'ghcr.io/lab/node-agent:0.1.0' });
}

it.concurrent('storage apply creates a pool on exactly the data disks, once across kills, and wipes a used disk only when confirmed by name', () =>
  withTestRack(
    237,
    {
      isInstalled: true,
      change: (scenario) => resizeScenario(scenario, size),
      changeFile: (text) => withStorage(resizeRackFile(text, size)),
    },
    async (testRack) => {
      const apply = ['storage', 'apply', 'rack.yaml'];
      expectExit(await testRack.run([...apply, '--yes']), 4, 'agent/no-linstor');
      await startLinstor((await testRack.file('demo.kubeconfig')).text);

      const shown = await testRack.run([...apply, '--dry-run']);
      expectExit(shown, 2);
      const plan = shown.events.find((event) => event.type === 'plan.proposed')?.plan;
      expect(plan?.machines).toMatchObject([
        { name: 'node-1', pool: [{ path: '/dev/nvme1n1', serial: 'S64GNE0T700211' }, { path: '/dev/sda' }] },
        { name: 'node-2', blockedBy: ['data-disks-free'] },
      ]);
      expect(plan?.checks?.[0]?.says).toContain('/dev/nvme1n1 (serial S64GNE0T700221) holds lvm2-pv');

      const onOne = [...apply, '--yes', '--machine', 'node-1'];
      // Kill points: after reading the disks, after "started" but before the LINSTOR request, and after the pool
      // exists.
      for (const killAfter of [2, 2, 3]) expectExit(await testRack.run(onOne, { killAfter }), 'SIGKILL');
      const started = (await testRack.journal()).filter(
        ({ record: { type, step } }) => `${type} ${step}` === 'step.started pool/node-1',
      );
      expect(started).toHaveLength(2);
      expectExit(await testRack.run(onOne), 0);
      expectNoChanges(await testRack.run(onOne));
      expectExit(await testRack.run([...apply, '--yes']), 3, 'agent/disks-not-free');

      const wipe = ['storage', 'wipe', 'rack.yaml', '--yes'];
      const refused = await testRack.run(wipe);
      expectExit(refused, 3, 'installer/not-approved');
      const [lost, ...others] = refused.events.find((event) => event.type === 'plan.proposed')?.plan.machines ?? [];
      expect([lost?.name, others]).toEqual(['node-2', []]);
      expect(lost?.pool?.[0]?.signatures).toContainEqual(mentioning('old', 'data'));
      // After "started", but before the node agent is called.
      expectExit(await testRack.run([...wipe, '--confirm', 'node-2'], { killAfter: 2 }), 'SIGKILL');
      expectExit(await testRack.run([...wipe, '--confirm', 'node-2']), 0);
      // With two pools a test volume can be created. It is written and read before the run is done.
      const last = await testRack.run([...apply, '--yes']);
      expectExit(last, 0);
      const steps = last.events.flatMap((event) => (event.type === 'step.done' ? [event.step] : []));
      expect(steps.slice(-4)).toEqual(['pool/node-2', 'volume/written', 'volume/read', 'volume/removed']);
      expectNoChanges(await testRack.run([...apply, '--yes']));

      const { disks: inside } = testRack.rack.machine('node-2');
      const dying = inside.find(({ hardware }) => hardware.serial === 'S64GNE0T700221');
      if (dying === undefined) throw new Error('node-2 has lost its disk');
      const other = { name: 'nvme2n1', path: '/dev/nvme2n1', serial: 'S64GNE0T700229', wwid: 'eui.29' };
      inside.push(new SimDisk({ ...dying.hardware, ...other, signatures: [] }));
      const disks = await testRack.run(['storage', 'disks', 'rack.yaml', '-o', 'json'], { isPlain: true });
      const { items } = JSON.parse(disks.out) as { items: readonly object[] };
      expect(items).toContainEqual(
        expect.objectContaining({ machine: 'node-1', what: '/dev/sda', serial: 'A1B2C3D4' }),
      );
      expectExit(disks, 0);

      await testRack.changeFile((text) => text.replace('S64GNE0T700221', other.serial));
      const replaced = await testRack.run([...apply, '--yes']);
      expectExit(replaced, 0);
      expect([dying.group, inside.at(-1)?.group]).toEqual([undefined, 'linstor_data']);
    },
  ));

it.concurrent('on Talos 1.14, a disk with an old volume group becomes a pool without the node agent', () => {
  const recent = { ...size, talosVersion: 'v1.14.5' };
  return withTestRack(
    111,
    {
      change: (scenario) => resizeScenario(scenario, recent),
      changeFile: (text) => withStorage(resizeRackFile(text, recent)).replace(/^nodeAgent: .*$/m, ''),
    },
    async (testRack) => {
      expectExit(await testRack.up(), 0);
      await startLinstor((await testRack.file('demo.kubeconfig')).text);
      const contents = () =>
        ['node-1', 'node-2'].flatMap((name) => testRack.rack.machine(name).disks.map(({ signatures }) => signatures));
      const before = contents();
      const wipe = ['storage', 'wipe', 'rack.yaml', '--yes'];
      const refused = await testRack.run(wipe);
      expectExit(refused, 3, 'installer/not-approved');
      const [lost] = refused.events.find((event) => event.type === 'plan.proposed')?.plan.machines ?? [];
      expect(lost?.pool?.[0]?.signatures).toContain('lvm2-pv');
      expect(contents()).toEqual(before);

      expectExit(await testRack.run([...wipe, '--confirm', 'node-2']), 0);
      expect(contents().filter((now, at) => now !== before[at])).toEqual([[]]);
      expectExit(await testRack.run(['storage', 'apply', 'rack.yaml', '--yes']), 0);
      const reused = testRack.rack.machine('node-2').disks.find(({ hardware }) => hardware.serial === 'S64GNE0T700221');
      expect(reused?.group).toBe('linstor_data');
    },
  );
});

const three = { controlPlanes: 1, workers: 3 };
const oneEach = Object.fromEntries([1, 2, 3].map((at) => [`node-${at}`, [{ serial: `S64GNE0T7002${at}1` }]]));

it.concurrent('node remove evacuates replicas first and only once, refuses if they cannot be placed, and never drops a possibly last replica', ({
  onTestFinished,
}) =>
  withTestRack(
    248,
    {
      speed: 40,
      isInstalled: true,
      change: (scenario) => resizeScenario(scenario, three),
      changeFile: (text) => withStorage(resizeRackFile(text, three), oneEach),
    },
    async (testRack) => {
      await startLinstor((await testRack.file('demo.kubeconfig')).text);
      expectExit(await testRack.run(['storage', 'wipe', 'rack.yaml', '--yes', '--confirm', 'node-2']), 0);
      expectExit(await testRack.run(['storage', 'apply', 'rack.yaml', '--yes']), 0);
      const kube = connectKube((await testRack.file('demo.kubeconfig')).text);
      onTestFinished(() => kube.close());
      await kube.apply({
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: { name: 'orders', namespace: 'default' },
        spec: { storageClassName: 'replicated' },
      });
      const holders = async () =>
        (await readStorage(kube))?.replicas.map(({ resource, node }) => `${resource} ${node}`);
      await vi.waitFor(async () => expect(await holders()).toEqual(['orders node-1', 'orders node-2']), {
        timeout: hangLimit,
      });

      const reset = ['reset', 'node-1', 'rack.yaml', '--yes', '--confirm', 'node-1'];
      expectExit(await testRack.run(reset), 3, 'agent/volumes-offline');

      const giveUp = ['storage', 'repair', 'rack.yaml', '--yes', '--give-up', 'node-3/data'];
      expectExit(await testRack.run(giveUp), 3, 'installer/not-approved');
      expectNoChanges(await testRack.run(['storage', 'repair', 'rack.yaml']));

      const remove = (name: string) => ['node', 'remove', name, 'rack.yaml', '--yes', '--confirm', name];
      const killed = await testRack.run(remove('node-1'), {
        onEvent(event, _interrupt, kill) {
          if (event.type === 'step.waiting' && event.reason.includes('SyncTarget')) kill();
        },
      });
      expectExit(killed, 'SIGKILL');
      expectExit(await testRack.run(remove('node-1')), 0);
      expect((await readStorage(kube))?.nodes.map(({ name }) => name)).not.toContain('node-1');

      const refused = await testRack.run(remove('node-2'));
      expectExit(refused, 3, 'agent/copies-left');
      expect(refused.events.some(({ type }) => type === 'step.started')).toBe(false);
      await testRack.rack.machine('node-2').powerOff();
      expectExit(await testRack.run(['recover', '--case', 'worker-dead', '--yes', '--confirm', 'node-2']), 0);
      expectExit(await testRack.run(['recover', '--case', 'worker-away', '--yes']), 3, 'agent/storage-not-mended');
      expectExit(await testRack.run(remove('node-2')), 3, 'agent/copies-needed');
      expect(await holders()).toEqual(['orders node-2', 'orders node-3']);
    },
  ));
