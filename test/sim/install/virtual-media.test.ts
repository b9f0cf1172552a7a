import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { isoSuffix } from '../../../rack/boots/media-server.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { bmcLogin, startTestRack } from '../harness/start-test-rack.ts';

const number = 112;
const size = { controlPlanes: 1, workers: 1 };
const names = ['cp-1', 'node-1'];

/** Without a UKI, a boot server could not even start. */
function withVirtualMedia(text: string): string {
  const virtualMedia = { iso: { amd64: 'talos.iso' }, address: '127.0.0.1', port: 23_000 + number };
  return stringify({ ...(parse(text) as object), boot: { through: 'virtual-media', virtualMedia } });
}

it('installs a rack from virtual media across kills, and resets a node to the ISO', async ({ onTestFinished }) => {
  const flags = ['--yes'];
  const testRack = await startTestRack({
    number,
    speed: 60,
    withBmc: true,
    change(scenario) {
      const resized = resizeScenario(scenario, size);
      flags.push(...resized.machines.flatMap(({ leasedAddress }) => ['--address', leasedAddress]));
      return resized;
    },
    changeFile: (text) => withVirtualMedia(resizeRackFile(text, size)),
  });
  onTestFinished(() => testRack.close());
  const attached = () => names.filter((name) => testRack.rack.machine(name).drive.image !== undefined);
  const counters = () => names.map((name) => testRack.rack.statistics().machines.get(name));
  await writeFile(join(testRack.folder, 'password'), bmcLogin.password);
  await testRack.run(['power', 'login', '--user', bmcLogin.user, '--password-file', 'password'], { isPlain: true });
  expectExit(await testRack.up(flags), 4, 'rack/iso-missing');
  await writeFile(join(testRack.folder, 'talos.iso'), `${'\0'.repeat(32_769)}CD001`);

  expectExit(await testRack.up([...flags, '--dry-run']), 2);
  expect(attached()).toEqual([]);
  const killedAt = (step: string) =>
    testRack.up(flags, {
      onEvent(event, _interrupt, kill) {
        if (event.type === 'step.started' && event.step.startsWith(step)) kill();
      },
    });
  expectExit(await killedAt('attach-media/'), 'SIGKILL');
  expectExit(await killedAt('eject-media/'), 'SIGKILL');
  expectExit(await testRack.up(flags), 0);
  expect(attached()).toEqual([]);
  expect(counters()).toMatchObject(names.map(() => ({ powerOns: 1, networkBoots: 0, networkOverrides: 0 })));

  const described = await testRack.run(['describe', 'machine', 'cp-1', '-o', 'json'], { isPlain: true });
  expect(JSON.parse(described.out)).toMatchObject({
    bmc: { biosVersion: '2.1.4', firmwareVersion: '1.00', health: 'OK' },
  });

  expectExit(await testRack.run(['reset', 'node-1', ...flags, '--confirm', 'node-1']), 0);
  expect(attached()).toEqual([]);
  const cycled = await testRack.run(['power', 'cycle', 'node-1', ...flags]);
  expectExit(cycled, 0);
  expect(cycled.events.flatMap((event) => (event.type === 'step.done' ? event.step : []))).toEqual(
    ['switch-off', 'attach-media', 'switch-on', 'eject-media'].map((step) => `${step}/node-1`),
  );

  // A run on another computer attached it, under another file name.
  testRack.rack.machine('node-1').drive.image = `http://127.0.0.1:1/other${isoSuffix}`;
  expectExit(await testRack.up(flags), 0);
  expect(attached()).toEqual([]);
});
