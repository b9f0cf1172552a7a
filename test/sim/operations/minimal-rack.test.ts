import { connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { millis, minutes } from '../../../core/values/millis.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { startRemoteComputer } from '../harness/remote-computer.ts';
import type { CommandHost, TestRack } from '../harness/start-test-rack.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 3, workers: 1 };

interface RackText {
  boot?: unknown;
  flux?: unknown;
  network: { interface?: string; vip: string };
  machines: { name: string; address: string }[];
}

async function adopt(testRack: TestRack, into: string, more: readonly string[], host?: CommandHost) {
  const flags = ['--talosconfig', 'demo.talosconfig', '--state', `${into}-state`, '-o', 'json'];
  // The simulated clock does not wait for the relay of a remote computer.
  const remote = host && { host, env: { RACKWRIGHT_TIMEOUT: '10m' } };
  const argv = ['adopt', `${into}/rack.yaml`, ...flags, ...more];
  const { exitCode, out, err } = await testRack.run(argv, { isPlain: true, ...remote });
  expect(out, err).not.toBe('');
  const { verified, warnings, drift } = JSON.parse(out) as Record<string, { kind: string; machines: string[] }[]>;
  return { exitCode, verified, drift, warnings: warnings?.map(({ kind, machines }) => [kind, ...machines].join(' ')) };
}

it.skipIf(process.getuid?.() !== 0)(
  'installs and monitors without boot and flux, then adopts through a proxy and with dead control planes',
  () =>
    withTestRack(
      161,
      { speed: 60, change: (all) => resizeScenario(all, size), changeFile: (text) => resizeRackFile(text, size) },
      async (testRack) => {
        const { rack, clock, scenario } = testRack;
        // This leaves the machines in maintenance mode, as if booted from an ISO.
        expectExit(await testRack.up(['--dry-run']), 2);
        const { boot: _boot, flux: _flux, ...file } = parse((await testRack.file('rack.yaml')).text) as RackText;
        const { interface: _interface, ...network } = file.network;
        const patches = { all: [{ inline: { machine: { certSANs: [network.vip] } } }] };
        await testRack.changeFile(() => stringify({ ...file, network, patches, backups: { everyHours: 6 } }));
        const leases = scenario.machines.flatMap(({ leasedAddress }) => ['--address', leasedAddress]);
        const installed = await testRack.up(['--yes', '--confirm', 'demo', ...leases]);
        expectExit(installed, 0);
        const steps = installed.events.flatMap((event) => (event.type === 'step.done' ? event.step : []));
        expect([steps.includes('nodes'), steps.filter((id) => id.startsWith('flux'))]).toEqual([true, []]);

        const agent = await testRack.run(['agent'], {
          onEvent: (event, interrupt) => event.type === 'backup.found' && interrupt(),
        });
        expectExit(agent, 0);
        expect(agent.events).toContainEqual(expect.objectContaining({ type: 'backup.found' }));

        // One endpoint is a load balancer, and the other is a control plane without a route.
        const [first = '', second = '', , worker = ''] = file.machines.map(({ address }) => address);
        const balancer = createServer((near) => pipeline(near, connect(50_000, first), near, () => undefined));
        balancer.listen(50_000, network.vip);
        const host = await startRemoteComputer(testRack, { addresses: [network.vip], roundTrip: millis(0) });
        try {
          await host.write('demo.talosconfig', (await testRack.file('demo.talosconfig')).text);
          expect.soft(await adopt(testRack, 'proxied', ['--endpoints', `${network.vip},${second}`], host)).toEqual({
            exitCode: 0,
            verified: ['cp-1', 'cp-2', 'cp-3', 'node-1'],
            warnings: [],
            drift: [],
          });
        } finally {
          await host.close();
          balancer.close();
        }

        await rack.machine('cp-1').powerOff();
        await clock.sleep(minutes(2));
        expect.soft(await adopt(testRack, 'one-dead', [])).toEqual({
          exitCode: 2,
          verified: ['cp-2', 'cp-3', 'node-1'],
          warnings: ['unread cp-1'],
          drift: [],
        });

        await rack.setKubernetes('down');
        expect.soft(await adopt(testRack, 'no-api', ['--nodes', worker])).toMatchObject({
          exitCode: 2,
          verified: ['cp-2', 'cp-3', 'node-1'],
          warnings: ['unread cp-1', 'kubernetes-unreachable'],
        });

        await rack.machine('cp-2').powerOff();
        await clock.sleep(minutes(2));
        expect(await adopt(testRack, 'no-quorum', ['--nodes', worker])).toMatchObject({
          exitCode: 2,
          verified: ['cp-3', 'node-1'],
          warnings: ['skipped', 'skipped', 'kubernetes-unreachable'],
        });
      },
    ),
);
