import { copyFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { StampedEvent } from '../../../core/event.ts';
import type { StatusLine } from '../../../core/status-line.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { secondComputer } from '../harness/second-computer.ts';
import type { CommandRun, TestRack } from '../harness/start-test-rack.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 1, workers: 2 };
const upgrade = ['upgrade', '--yes', '--only', 'os', '--machine', 'node-1', '--machine', 'node-2'];
const isPaused = (event: StampedEvent) => event.type === 'step.waiting' && event.reason.startsWith('paused: ');

/** Gives a colleague, who has their own age identity and no journal, access through files that would be in git. */
async function addColleague(testRack: TestRack) {
  const { folder } = testRack;
  const env = { SOPS_AGE_KEY_FILE: join(folder, 'colleague/age.key') };
  const keyOf = async (more = {}) =>
    (await testRack.run(['secrets', 'public-key'], { isPlain: true, ...more })).out.trim();
  const recipients = [await keyOf(), await keyOf({ env })];
  await testRack.changeFile((text) => `${text}\nsecrets: { file: demo.age, recipients: [${recipients.join()}] }\n`);
  expectExit(await testRack.run(['secrets', 'rekey'], { isPlain: true }), 0);
  const [rackFile = '', ...state] = await secondComputer(testRack);
  await copyFile(join(folder, 'demo.age'), join(folder, 'second/demo.age'));
  const run: TestRack['run'] = (argv, more) => testRack.run([...argv, rackFile, ...state], { ...more, env });
  return { run, env };
}

const kindsOf = ({ out }: CommandRun) => (JSON.parse(out) as { items: StatusLine[] }).items.map(({ kind }) => kind);
const isStep = (event: StampedEvent, type: string, step: string) =>
  event.type === type && 'step' in event && event.step === step;

it('a colleague with only the files in git follows, controls and finishes an upgrade, and sees removed machines', () =>
  withTestRack(
    141,
    {
      isInstalled: true,
      change: (scenario) => resizeScenario(scenario, size),
      changeFile: (text) => resizeRackFile(text, size).replace('v1.13.9', 'v1.13.8'),
    },
    async (testRack) => {
      const plain = { isPlain: true } as const;
      const oldBackup = (await testRack.run(['backup', 'etcd'], plain)).out.trim();
      await testRack.changeFile((text) => text.replace('v1.13.8', 'v1.13.9'));
      const bob = await addColleague(testRack);
      const status = async (run: TestRack['run']) => kindsOf(await run(['status', '-o', 'json'], plain));
      const written = () =>
        ['node-1', 'node-2'].map((name) => testRack.rack.statistics().machines.get(name)?.upgrades.length);

      // A backup from before the colleague was added opens with their identity.
      expect(oldBackup).toMatch(/\.db\.age$/);
      expectExit(await testRack.run(['backup', 'list'], { ...plain, env: bob.env }), 0);

      expectExit(await bob.run(['pause', '--reason', 'an alert'], plain), 0);
      const paused = Promise.withResolvers<undefined>();
      const first = testRack.run(upgrade, { onEvent: (event) => isPaused(event) && paused.resolve(undefined) });
      await paused.promise;
      const followed = Promise.withResolvers<undefined>();
      const watching = bob.run(['watch'], { onEvent: (event) => isPaused(event) && followed.resolve(undefined) });
      await followed.promise;
      expect(await status(bob.run)).toEqual(expect.arrayContaining(['work-under-way', 'runs-paused']));
      expectExit(await bob.run(['abort'], plain), 0);
      expectExit(await first, 130);
      expectExit(await watching, 130);
      expectExit(await bob.run(['resume'], plain), 0);

      // The first computer dies while node-1 reboots into the new version.
      const killed = await testRack.run(upgrade, {
        onEvent: (event, _, kill) => isStep(event, 'step.waiting', 'upgrade/node-1') && kill(),
      });
      expectExit(killed, 'SIGKILL');
      expect(await status(bob.run)).toContain('step-unfinished');
      expectExit(await bob.run(['watch']), 1);
      expectExit(await bob.run(upgrade), 0);
      expect(written()).toEqual([1, 1]);
      expectExit(await testRack.run(['watch']), 0);
      const after = await status((...args) => testRack.run(...args));
      expect(after.filter((kind) => /unfinished|cordon|paused/.test(kind))).toEqual([]);

      expectExit(await bob.run(['lock', 'node-2', '--reason', 'a fan'], plain), 0);
      expectExit(await testRack.run(['reboot', 'node-2', '--yes']), 3, 'rack/machine-locked');
      expectExit(await bob.run(['unlock', 'node-2'], plain), 0);

      await testRack.rack.machine('node-2').powerOff();
      expectExit(await testRack.run(['reset', 'node-2', '--dead', '--yes', '--confirm', 'node-2']), 0);
      const release = await bob.run(['node', 'release', 'node-2', '--reason', 'wiped'], plain);
      expect(release.out).toMatch(/node-2 \([0-9a-f:]{17}/);

      // Without Kubernetes a pause applies locally, and the command says so.
      await testRack.rack.setKubernetes('down');
      expect(await bob.run(['pause'], plain)).toMatchObject({
        exitCode: 0,
        err: expect.stringContaining('warning') as string,
      });
      expect(await status(bob.run)).toContain('runs-paused');

      // Another site with the same name and addresses.
      const other = (await readFile(join(testRack.folder, 'rack.yaml'), 'utf8'))
        .replaceAll(/\b[0-9a-f]{2}(?=(:[0-9a-f]{2}){5}\b)/g, '0e')
        .replaceAll(/\b[0-9a-f]{8}(?=-[0-9a-f]{4}-)/gi, '0e0e0e0e');
      await writeFile(join(testRack.folder, 'other.yaml'), other);
      expect((await testRack.run(['kubeconfig', 'other.yaml'], plain)).err).toContain('installer/other-cluster');
      expectExit(await testRack.run(['secrets', 'claim', 'other.yaml'], plain), 0);
      expectExit(await testRack.run(['kubeconfig', 'other.yaml'], plain), 0);
    },
  ));
