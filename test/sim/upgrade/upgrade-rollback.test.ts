import { describe, expect, it } from 'vitest';
import { connectKube, isCordoned } from '../../../cluster/index.ts';
import { seconds } from '../../../core/values/millis.ts';
import { type RackSize, resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { mentioning } from '../../fakes/mentions.ts';
import { expectExit } from '../harness/expect-exit.ts';
import type { TestRack } from '../harness/start-test-rack.ts';
import { withFault, withTestRack } from '../harness/with-test-rack.ts';

/** An installed rack whose rack file now specifies Talos v1.13.9. */
const at = (
  number: number,
  size: RackSize & { readonly talosVersion: string; readonly isGrub?: true },
  visit: (testRack: TestRack) => Promise<void>,
  fault?: Parameters<typeof withFault>,
) =>
  withTestRack(
    number,
    {
      isInstalled: true,
      change: (scenario) => {
        const sized = resizeScenario(scenario, size);
        const machines = sized.machines.map((one) => (size.isGrub ? { ...one, bootLoader: 'grub' as const } : one));
        const resized = { ...sized, machines };
        return fault === undefined ? resized : withFault(...fault)(resized);
      },
      changeFile: (text) => resizeRackFile(text, size),
    },
    async (testRack) => {
      await testRack.changeFile((text) => text.replace(size.talosVersion, 'v1.13.9'));
      await visit(testRack);
    },
  );

describe('rackwright upgrade', () => {
  it.concurrent('requires --outage for a single control plane, and upgrades Talos 1.12 to 1.13 with the legacy API', () =>
    at(95, { controlPlanes: 1, workers: 1, talosVersion: 'v1.12.7' }, async (testRack) => {
      const refused = await testRack.run(['upgrade', 'rack.yaml', '--yes']);
      expectExit(refused, 3, 'agent/only-control-plane');
      expect(refused.events.some(({ type }) => type === 'step.started')).toBe(false);

      const run = await testRack.run(['upgrade', 'rack.yaml', '--yes', '--outage', 'nobody works on Sundays']);
      expectExit(run, 0);
      const order = run.events.flatMap((event) => (event.type === 'step.done' ? [event.step] : []));
      expect(order.indexOf('backup-etcd')).toBeLessThan(order.indexOf('cordon/cp-1'));
      expect(order).toEqual(expect.arrayContaining(['upgrade/cp-1', 'upgrade/node-1']));
      expect((await testRack.journal()).map(({ record }) => record)).toContainEqual(
        expect.objectContaining({ type: 'check.overridden', check: 'etcd-majority', machine: 'cp-1' }),
      );
    }));

  it.concurrent('skips a machine whose new version never booted, until rollback has fixed its default boot entry', () =>
    at(
      96,
      { controlPlanes: 1, workers: 1, talosVersion: 'v1.13.8' },
      async (testRack) => {
        const machine = testRack.rack.machine('node-1');
        const boot = () => machine.disks.find(({ install }) => install !== undefined)!.install!.boot;
        const command = ['upgrade', 'rack.yaml', '--machine', 'node-1', '--yes'];
        const killed = await testRack.run(command, {
          onEvent: (event, _interrupt, kill) => {
            if (event.type === 'step.waiting' && event.step === 'upgrade/node-1') kill();
          },
        });
        expect(killed.signal).toBe('SIGKILL');
        while (boot().broken.size === 0) await testRack.clock.sleep(seconds(1));
        // An operator selects the old version at the console. Talos keeps the broken one as its default.
        await machine.powerOff();
        boot().picked = 'Talos-v1.13.8.efi';
        machine.powerOn();
        expectExit(await testRack.run(command), 7, 'agent/fell-back');
        expect(boot().next).toBe('Talos-v1.13.9.efi');

        const back = await testRack.run(['rollback', 'node-1', 'rack.yaml', '--yes']);
        expectExit(back, 0);
        expect(back.events.at(-1)).toMatchObject({
          outcome: mentioning('v1.13.8', 'Talos-v1.13.8.efi', 'v1.13.9'),
        });
        expect(boot().next).toBe('Talos-v1.13.8.efi');
        expectExit(await testRack.run(command), 7, 'agent/fell-back');
        expectExit(await testRack.run([...command, '--retry', 'upgrade/node-1']), 0);
      },
      ['node-1', { kind: 'upgrade-hangs', times: 1 }],
    ));

  it.concurrent('on GRUB, rolls back neither a machine without a previous version nor one that has fallen back', () =>
    at(
      220,
      { controlPlanes: 1, workers: 1, talosVersion: 'v1.13.8', isGrub: true },
      async (testRack) => {
        const { boot } = testRack.rack.machine('node-1').disks.find(({ install }) => install !== undefined)!.install!;
        const upgrade = ['upgrade', 'rack.yaml', '--only', 'os', '--machine', 'node-1', '--yes'];
        const rollback = ['rollback', 'node-1', 'rack.yaml', '--yes'];
        const unchecked = [...rollback, '--override', 'previous-version=another tool may have upgraded it'];
        // This rack has no gateway, and Talos v1.12 could not read its network probe.
        expectExit(await testRack.run(unchecked), 3, 'agent/rollback-unverified');
        const override = ['--override', 'rollback-verified=a patch release'];
        expectExit(await testRack.run([...unchecked, ...override]), 3, 'agent/no-previous-version');
        const kube = connectKube((await testRack.file('demo.kubeconfig')).text);
        expect((await kube.list('v1', 'Node')).filter(isCordoned)).toEqual([]);
        await kube.close();

        expectExit(await testRack.run(upgrade), 7, 'agent/fell-back');
        expectExit(await testRack.run(rollback), 0);
        expect([boot.running, boot.next]).toEqual(['Talos-v1.13.8.efi', 'Talos-v1.13.8.efi']);
        expectExit(await testRack.run([...upgrade, '--retry', 'upgrade/node-1']), 0);
        expect([...boot.files.values()]).toEqual(['v1.13.8', 'v1.13.9']);
      },
      ['node-1', { kind: 'upgrade-panics', times: 1 }],
    ));

  it.concurrent('keeps a canary cordoned until it is healthy, and changes no machine if it has rolled back meanwhile', () =>
    at(97, { controlPlanes: 1, workers: 1, talosVersion: 'v1.13.8' }, async (testRack) => {
      const command = ['upgrade', 'rack.yaml', '--yes', '--outage', 'nobody works on Sundays'];
      const cordoned = async () => {
        const kube = connectKube((await testRack.file('demo.kubeconfig')).text);
        const nodes = await kube.list('v1', 'Node');
        await kube.close();
        return nodes.filter(isCordoned).map(({ metadata }) => metadata.name);
      };
      const written = () =>
        ['cp-1', 'node-1'].map((name) => testRack.rack.statistics().machines.get(name)?.upgrades.length);
      let isLeft = false;
      const left = await testRack.run([...command, '--canary', 'node-1'], {
        onEvent(event, interrupt) {
          if (isLeft || event.type !== 'step.waiting' || event.step !== 'settle/node-1') return;
          isLeft = true;
          interrupt();
        },
      });
      expectExit(left, 130);
      expect(await cordoned()).toEqual(['node-1']);

      // Talos does this automatically when the new version fails after its API has started.
      const machine = testRack.rack.machine('node-1');
      await machine.powerOff();
      const { boot } = machine.disks.find(({ install }) => install !== undefined)!.install!;
      boot.rollBack();
      machine.powerOn();
      expectExit(await testRack.run(command), 7, 'agent/fell-back');
      expectExit(await testRack.run([...command, '--only', 'config']), 0);
      expect([await cordoned(), written()]).toEqual([['node-1'], [0, 1]]);

      expectExit(await testRack.run([...command, '--machine', 'node-1', '--retry', 'upgrade/node-1']), 0);
      expect([await cordoned(), written()]).toEqual([[], [0, 2]]);
      // Repeating the command, as after Ctrl-C, must not switch back to the new version.
      for (const _ of [1, 2]) {
        expectExit(await testRack.run(['rollback', 'node-1', 'rack.yaml', '--yes']), 0);
        expect(boot.running).toBe('Talos-v1.13.8.efi');
      }
    }));
});
