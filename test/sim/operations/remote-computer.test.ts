import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { connectKube } from '../../../cluster/index.ts';
import { millis, minutes } from '../../../core/values/millis.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { startRemoteComputer } from '../harness/remote-computer.ts';
import type { CommandRun } from '../harness/start-test-rack.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 3, workers: 1 };

interface RackText {
  network: { vip: string };
  machines: { role: string; address: string }[];
}

const stepsDone = ({ events }: CommandRun) =>
  events.flatMap((event) => (event.type === 'step.done' && !event.alreadyDone ? [event.step] : []));
const problemsOf = ({ out }: CommandRun) =>
  (JSON.parse(out) as { items: { severity: string; kind: string }[] }).items
    .filter(({ severity }) => severity === 'warning' || severity === 'critical')
    .map(({ kind }) => kind);

it.skipIf(process.getuid?.() !== 0)(
  'reads, backs up, upgrades and recovers as an ordinary user who reaches only the control planes, 150 ms away',
  () =>
    withTestRack(
      131,
      {
        speed: 20,
        isInstalled: true,
        change: (scenario) => resizeScenario(scenario, size),
        changeFile: (text) => resizeRackFile(text, size).replace('v1.13.9', 'v1.13.8'),
      },
      async (testRack) => {
        const { text } = await testRack.file('rack.yaml');
        const { network, machines } = parse(text) as RackText;
        const addresses = [network.vip, ...machines.flatMap((one) => (one.role === 'worker' ? [] : [one.address]))];
        const host = await startRemoteComputer(testRack, { addresses, roundTrip: millis(150) });
        const run = (line: string) => testRack.run(line.split(' '), { host });
        const read = (line: string) => testRack.run(line.split(' '), { host, isPlain: true });
        const handOver = async (name: string, argv: readonly string[]) => {
          expect(await testRack.run([...argv, name], { isPlain: true })).toMatchObject({ exitCode: 0 });
          await host.write(name, (await testRack.file(name)).text);
        };
        try {
          await host.write('rack.yaml', text);
          for (const role of ['reader', 'etcd:backup', 'admin'])
            await handOver(role, ['talosconfig', '--role', `os:${role}`, '--file']);

          expect(problemsOf(await read('status -o json --talosconfig reader'))).toEqual(['kubernetes-silent']);
          const listed = await read('get machines -o wide --talosconfig reader');
          expect([listed.exitCode, listed.out]).toEqual([0, expect.stringMatching(/node-1.*running/)]);
          expect(await read('logs node-1 --talosconfig reader')).toMatchObject({ exitCode: 0, err: '' });
          expect(await read('backup etcd --talosconfig etcd:backup')).toMatchObject({ exitCode: 0 });
          for (const line of [
            'backup etcd --talosconfig reader',
            'status --talosconfig etcd:backup',
            'diff --talosconfig reader',
          ]) {
            const { exitCode, err } = await read(line);
            expect([line, exitCode, err]).toEqual([line, 4, expect.stringContaining('rack/role-insufficient')]);
          }
          expectExit(await run('reboot node-1 --yes --talosconfig reader'), 4, 'rack/role-insufficient');

          // From here on, the talosconfig is found next to the rack file.
          await host.write('demo.talosconfig', (await testRack.file('admin')).text);
          expect(problemsOf(await read('status -o json'))).toEqual([]);
          const newer = parse(text.replace('v1.13.8', 'v1.13.9').replace('v1.34.1', 'v1.35.0')) as object;
          const patches = { all: [{ inline: stringify({ machine: { sysctls: { 'vm.swappiness': '10' } } }) }] };
          await host.write('rack.yaml', stringify({ ...newer, patches }));
          const upgraded = await run('upgrade --yes --overwrite-edits unrecorded');
          expectExit(upgraded, 0);
          for (const name of ['cp-1', 'cp-2', 'cp-3', 'node-1'])
            expect(stepsDone(upgraded)).toEqual(expect.arrayContaining([`upgrade/${name}`, `settings/${name}`]));
          expect(await connectKube((await testRack.file('demo.kubeconfig')).text).version()).toBe('v1.35.0');
          expect(await read('diff')).toMatchObject({ exitCode: 0, err: '' });

          await handOver('secrets.yaml', ['secrets', 'export']);
          expect(await read('secrets import secrets.yaml')).toMatchObject({ exitCode: 0 });
          await testRack.rack.machine('node-1').powerOff();
          await testRack.clock.sleep(minutes(1));
          const recovered = await run('recover --yes --confirm node-1');
          expectExit(recovered, 0);
          expect(recovered.events).toContainEqual(
            expect.objectContaining({ type: 'trouble.found', kind: 'worker-dead' }),
          );
          testRack.rack.machine('node-1').powerOn();
          await testRack.clock.sleep(minutes(4));
          expectExit(await run('recover --yes'), 0);
          expect(problemsOf(await read('status -o json'))).toEqual([]);
        } finally {
          await host.close();
        }
      },
    ),
);
