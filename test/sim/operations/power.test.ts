import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import type { RackScenario } from '../../../simulator/scenario.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { bmcLogin, type CommandRun, startTestRack, type TestRack } from '../harness/start-test-rack.ts';
import { withFault } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 3, workers: 1 };

const faultsOf = ({ events }: CommandRun) =>
  events.flatMap((event) =>
    (event.type === 'step.failed' || event.type === 'run.finished') && event.fault !== undefined
      ? [`${event.fault.code}: ${event.fault.title}`]
      : [],
  );

async function at(
  number: number,
  visit: (testRack: TestRack) => Promise<void>,
  more = (same: RackScenario) => same,
): Promise<void> {
  const testRack = await startTestRack({
    ...{ number, speed: 60, withBmc: true },
    change: (scenario) => more(resizeScenario(scenario, size)),
    // The network is not marked as trusted, so a machine must be verified before it gets secrets.
    changeFile: (text) => resizeRackFile(text, size).replace(/^ *trustedBecause: .*\n/m, ''),
  });
  try {
    await writeFile(join(testRack.folder, 'password'), `${bmcLogin.password}\n`);
    const login = ['power', 'login', 'rack.yaml', '--user', bmcLogin.user, '--password-file', 'password'];
    expect(await testRack.run(login, { isPlain: true })).toMatchObject({ exitCode: 0, err: '' });
    await visit(testRack);
  } finally {
    await testRack.close();
  }
}

const powerOf = async (testRack: TestRack) => {
  const { out, err } = await testRack.run(['power', 'status', 'rack.yaml', '-o', 'json'], { isPlain: true });
  expect(err).toBe('');
  const { items } = JSON.parse(out) as { items: { name: string; power: string }[] };
  return Object.fromEntries(items.map(({ name, power }) => [name, power]));
};

const stepsOf = (run: CommandRun, type: 'plan.proposed' | 'step.started') =>
  run.events.flatMap((event) => {
    if (event.type !== type) return [];
    return event.type === 'plan.proposed' ? event.plan.steps.map(({ id }) => id) : [event.step];
  });

describe('a rack with BMCs', () => {
  it('is powered on by up and verified by serial console, keeps required machines on, and fences a dead machine that still has power', () =>
    at(81, async (testRack) => {
      expect(await powerOf(testRack)).toEqual({ 'cp-1': 'off', 'cp-2': 'off', 'cp-3': 'off', 'node-1': 'off' });
      const tried = await testRack.up(['--dry-run']);
      expect([tried.exitCode, faultsOf(tried), stepsOf(tried, 'step.started')]).toEqual([2, [], []]);

      const up = await testRack.up();
      expect([up.exitCode, faultsOf(up)]).toEqual([0, []]);
      const switched = ['cp-1', 'cp-2', 'cp-3', 'node-1'].map((name) => `switch-on/${name}`);
      expect(stepsOf(up, 'plan.proposed').slice(0, 4)).toEqual(switched);
      const shown = up.events.flatMap((event) => (event.type === 'plan.proposed' ? event.plan.machines : []));
      const console = { kind: 'proven', because: 'its serial console shows this certificate' };
      expect(shown.slice(-4).map(({ known }) => known)).toEqual([console, console, console, console]);
      const { machines } = testRack.rack.statistics();
      for (const name of ['cp-1', 'node-1'])
        expect(machines.get(name)).toMatchObject({ powerOns: 1, networkOverrides: 1, networkBoots: 1 });

      const cycled = await testRack.run(['power', 'cycle', 'node-1', 'rack.yaml', '--yes']);
      expect([cycled.exitCode, faultsOf(cycled)]).toEqual([0, []]);
      expect(testRack.rack.statistics().machines.get('node-1')).toMatchObject({ powerOns: 2, networkOverrides: 1 });

      await testRack.rack.machine('cp-2').hang();
      // No name has to be confirmed: its BMC reports that it is off.
      const fenced = await testRack.run(['reset', 'cp-2', 'rack.yaml', '--dead', '--yes']);
      expect([fenced.exitCode, faultsOf(fenced)]).toEqual([0, []]);
      expect(testRack.rack.machine('cp-2').isOn).toBe(false);
      expect(
        testRack.rack
          .statistics()
          .etcdMembers.map(({ hostname }) => hostname)
          .toSorted(),
      ).toEqual(['cp-1', 'cp-3']);

      const refused = await testRack.run(['power', 'off', 'cp-3', 'rack.yaml', '--yes']);
      expect([refused.exitCode, faultsOf(refused)[0]]).toEqual([3, expect.stringMatching(/^agent\/etcd-would-stop/)]);
      expect(testRack.rack.machine('cp-3').isOn).toBe(true);
    }));

  it('recovers a machine whose new kernel hangs, without an operator at the console', () =>
    at(
      82,
      async (testRack) => {
        await testRack.changeFile((text) => text.replace('v1.13.9', 'v1.13.8'));
        expectExit(await testRack.up(), 0);
        await testRack.changeFile((text) => text.replace('v1.13.8', 'v1.13.9'));
        expectExit(await testRack.run(['upgrade', 'rack.yaml', '--machine', 'node-1', '--yes']), 7, 'agent/not-back');
        const rollback = ['rollback', 'node-1', 'rack.yaml', '--boot-menu', '--yes'];
        const { boot } = testRack.rack.machine('node-1').disks.find(({ install }) => install !== undefined)!.install!;
        // Repeating the command must not switch back to the broken version.
        for (const isFirst of [true, false]) {
          const run = await testRack.run(rollback);
          expectExit(run, 0);
          expect(stepsOf(run, 'step.started').includes('boot-menu/node-1')).toBe(isFirst);
          expect([boot.running, boot.next]).toEqual(['Talos-v1.13.8.efi', 'Talos-v1.13.8.efi']);
        }
      },
      withFault('node-1', { kind: 'upgrade-hangs', times: 1 }),
    ));
});
