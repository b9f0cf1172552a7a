import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { describe, expect, it } from 'vitest';
import { mentioning, mentions } from '../../fakes/mentions.ts';
import { expectExit, faultsOf } from '../harness/expect-exit.ts';
import type { CommandRun, TestRack } from '../harness/start-test-rack.ts';
import {
  allWipes,
  type TestRackOptions,
  wipesOf,
  withFault,
  withMachine,
  withTestRack,
} from '../harness/with-test-rack.ts';

let number = 100;
const at = (options: TestRackOptions, visit: (testRack: TestRack) => Promise<void>) =>
  withTestRack(++number, options, visit);

describe('rackwright up under faults', () => {
  it.concurrent('succeeds with 10% packet loss', () =>
    at(
      {
        change: (scenario) => ({
          ...scenario,
          machines: scenario.machines.map((one) => ({ ...one, faults: [{ kind: 'lossy', rate: 0.1 }] })),
        }),
      },
      async (testRack) => {
        expectExit(await testRack.up(), 0);
        expect(testRack.rack.statistics().bootstraps).toBe(1);
      },
    ));

  it.concurrent('reports a machine that is not in the rack file, and never touches it', () =>
    at({}, async (testRack) => {
      const run = await testRack.up();
      expectExit(run, 0);
      expect(run.events).toContainEqual(expect.objectContaining({ type: 'machine.held', mac: mentioning('d4:5d:64') }));
      expect(testRack.rack.statistics().machines.get('stranger')).toMatchObject({ networkBoots: 0, appliedConfigs: 0 });
      expect(wipesOf(testRack, 'stranger')).toBe(0);
    }));

  it.concurrent('writes nothing if a machine does not boot, names it, and reports that the run can be resumed', () =>
    at({ change: withFault('node-2', { kind: 'dead' }) }, async (testRack) => {
      const run = await testRack.up(['--yes', '--confirm', 'demo', '--wait', '3']);
      expectExit(run, 6);
      expect(faultsOf(run)).toMatchObject([
        { code: 'core/step-timeout', title: expect.stringContaining('Discover node-2') as string },
      ]);
      expect(allWipes(testRack)).toBe(0);
    }));

  it.concurrent('repeats a failed install only with --retry', () =>
    at({ change: withFault('node-2', { kind: 'install-fails', times: 1 }) }, async (testRack) => {
      const run = await testRack.up();
      expectExit(run, 1);
      expect(faultsOf(run)).toMatchObject([
        {
          code: 'installer/install-failed',
          remedy: expect.stringContaining('--retry install/node-2') as string,
          state: expect.stringMatching(/\n {4}\S/) as string,
        },
      ]);
      const applied = () => testRack.rack.statistics().machines.get('node-2')?.appliedConfigs;
      expect(applied()).toBe(1);
      expect(run.events).toContainEqual(expect.objectContaining({ type: 'step.done', step: 'install/cp-1' }));

      expectExit(await testRack.up(), 1);
      expect(applied()).toBe(1);

      expectExit(await testRack.up(['--yes', '--confirm', 'demo', '--retry', 'install/node-2']), 0);
      expect(testRack.rack.statistics()).toMatchObject({ bootstraps: 1 });
      expect(applied()).toBe(2);
      expect(wipesOf(testRack, 'node-1')).toBe(1);
    }));

  it.concurrent('sends no config to a machine with an old Talos install, even with --retry', () =>
    at({ change: withFault('node-2', { kind: 'back-in-maintenance', times: 1 }) }, async (testRack) => {
      const run = await testRack.up();
      expectExit(run, 1);
      expect(faultsOf(run)).toMatchObject([{ code: 'installer/install-failed' }]);

      const again = await testRack.up(['--yes', '--confirm', 'demo', '--wait', '3', '--retry', 'install/node-2']);
      expectExit(again, 6);
      expect(faultsOf(again)[0]?.title).toMatch(mentions('node-2', '/dev', 'rackwright wipe node-2'));
      expect(again.events.at(-1)).toMatchObject({
        next: expect.stringMatching(
          /^rackwright up rack.yaml --yes --confirm demo --wait 3 -o json(?!.*--retry)/,
        ) as string,
      });
      expect(testRack.rack.statistics().machines.get('node-2')?.appliedConfigs).toBe(1);
    }));

  it.concurrent('exits on SIGTERM, and refuses to resume with different cluster settings', () =>
    at({}, async (testRack) => {
      const first = await testRack.up(undefined, {
        onEvent: (event, interrupt) => {
          if (event.type === 'step.started' && event.step === 'install/cp-1') interrupt('SIGTERM');
        },
      });
      expectExit(first, 130);
      await testRack.changeFile((text) => text.replace(/vip: .*/, 'vip: 127.200.0.99'));
      const second = await testRack.up();
      expectExit(second, 3);
      expect(faultsOf(second)[0]).toMatchObject({
        code: 'installer/settings-changed',
        title: mentioning('network.vip'),
      });
      expect(testRack.rack.statistics().bootstraps).toBe(0);
    }));

  it.concurrent('holds two machines with the same UUID, and says how to distinguish them', () =>
    at(
      {
        change: (scenario) => {
          const twin = scenario.machines.find(({ name }) => name === 'node-2')!;
          return withMachine('stranger', { uuid: twin.uuid })(scenario);
        },
      },
      async (testRack) => {
        const run = await testRack.up(['--yes', '--confirm', 'demo', '--wait', '3']);
        expectExit(run, 6);
        expect(faultsOf(run)[0]?.title).toMatch(mentions('node-2', 'UUID', 'node-2'));
        expect(allWipes(testRack)).toBe(0);
      },
    ));

  it.concurrent('rejects a disk selector that matches two disks, with its position in the rack file', () =>
    at({ changeFile: (text) => replaceDisk(text, 'node-1', 'minSizeGB: 1000') }, async (testRack) => {
      const run = await testRack.up();
      expectExit(run, 4);
      const [fault] = faultsOf(run);
      expect(fault?.places[0]).toMatchObject({
        file: 'rack.yaml',
        path: expect.stringMatching(/^machines\[\d\]\.disk$/) as string,
      });
      expect(fault?.places[0]?.line).toBeGreaterThan(20);
      expect(fault?.title).toMatch(mentions(2, 'node-1'));
      expect(allWipes(testRack)).toBe(0);
    }));

  it.concurrent('lists the available interfaces if the configured one does not exist', () =>
    at({ changeFile: (text) => text.replace('interface: lo', 'interface: nosuch0') }, async (testRack) => {
      const run = await testRack.up();
      expectExit(run, 1);
      expect(faultsOf(run)).toMatchObject([
        {
          code: 'installer/interface-missing',
          title: mentioning('nosuch0', 'lo'),
        },
      ]);
    }));

  it.concurrent.each(['dhcp', 'tftp', 'http'] as const)('names the process that holds the %s port', (service) =>
    at({}, async (testRack) => {
      const hold = await holdPort(service === 'http' ? 'tcp' : 'udp', testRack.ports[service]);
      const run = await testRack.up();
      hold.close();
      expectExit(run, 1);
      const holder = `(pid ${process.pid})`;
      expect(faultsOf(run)).toMatchObject([
        { code: 'platform/port-taken', title: expect.stringContaining(holder) as string },
      ]);
      expectExit(await testRack.up(), 0);
    }),
  );

  it.concurrent('rejects --retry for a step that never started', () =>
    at({}, async (testRack) => {
      const run = await testRack.up(['--yes', '--confirm', 'demo', '--retry', 'install/node-1']);
      expectExit(run, 4);
      expect(faultsOf(run)).toMatchObject([{ code: 'installer/cannot-retry' }]);
      await expect(testRack.journal()).rejects.toThrow('ENOENT');
    }));

  it.concurrent('shows the plan and writes nothing on a dry run', () =>
    at({}, async (testRack) => {
      const run = await testRack.up(['--dry-run']);
      expectExit(run, 2);
      const plan = run.events.find((event) => event.type === 'plan.proposed')?.plan;
      expect(plan?.machines.map(({ writes }) => writes?.serial ?? writes?.wwid)).not.toContain(undefined);
      expect(allWipes(testRack)).toBe(0);
      await expect(testRack.journal()).rejects.toThrow('ENOENT');
    }));

  it.concurrent('accepts --yes as approval, but not for data loss', () =>
    at({}, async (testRack) => {
      const run = await testRack.up(['--yes']);
      expectExit(run, 3);
      expect(faultsOf(run)).toMatchObject([{ code: 'installer/not-approved' }]);
      expect(allWipes(testRack)).toBe(0);
    }));

  it.concurrent('finishes running steps on Ctrl-C, prints how to resume, and resumes', () =>
    at({}, async (testRack) => {
      const run = await testRack.up(undefined, {
        onEvent: (event, interrupt) => {
          if (event.type === 'step.started' && event.step === 'install/cp-3') interrupt();
        },
      });
      expectExit(run, 130);
      expect(run.events.at(-1)).toMatchObject({
        type: 'run.finished',
        next: expect.stringContaining('rackwright up rack.yaml') as string,
      });
      const count = (type: string) =>
        run.events.filter((event) => event.type === type && 'step' in event && event.step.startsWith('install/'))
          .length;
      expect(count('step.done')).toBe(count('step.started'));
      expect(run.events).not.toContainEqual(expect.objectContaining({ type: 'step.started', step: 'bootstrap-etcd' }));
      expectExit(await testRack.up(), 0);
      expect(allWipes(testRack)).toBe(6);
    }));

  it.concurrent('allows one writer at a time, and lets other operators watch', () =>
    at({}, async (testRack) => {
      let second: Promise<CommandRun> | undefined;
      let watching: Promise<CommandRun> | undefined;
      const first = await testRack.up(undefined, {
        onEvent: (event) => {
          if (event.type !== 'boot.listening') return;
          second = testRack.up(['--yes', '--confirm', 'demo']);
          watching = testRack.run(['watch', 'rack.yaml']);
        },
      });
      expectExit(first, 0);
      const refused = await second;
      expectExit(refused!, 5);
      expect(refused?.events.at(-1)).toMatchObject({ next: 'rackwright watch rack.yaml' });
      expectExit((await watching)!, 0);
      expect((await watching)?.events).toEqual(first.events);
    }));
});

async function holdPort(protocol: 'udp' | 'tcp', port: number): Promise<{ close(): void }> {
  if (protocol === 'tcp') {
    const server = createServer().listen(port, '127.0.0.1');
    await once(server, 'listening');
    return server;
  }
  const socket = createSocket('udp4');
  socket.bind(port, '127.0.0.1');
  await once(socket, 'listening');
  return socket;
}

const entryOf = (text: string, name: string) => new RegExp(`(- name: ${name}\\n(?:    .*\\n)+)`).exec(text)?.[1] ?? '';
const replaceDisk = (text: string, name: string, selector: string) =>
  text.replace(entryOf(text, name), entryOf(text, name).replace(/( +)serial: .*\n/, `$1${selector}\n`));
