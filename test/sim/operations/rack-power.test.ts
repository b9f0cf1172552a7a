import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { bmcLogin, type CommandRun } from '../harness/start-test-rack.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 3, workers: 2 };
const names = ['cp-1', 'cp-2', 'cp-3', 'node-1', 'node-2'];
const doneOf = ({ events }: CommandRun, kind: string) =>
  events.flatMap((event) =>
    event.type === 'step.done' && event.step.startsWith(`${kind}/`) ? [event.step.slice(kind.length + 1)] : [],
  );

it('backs up a rack, powers control planes off last and on first, and powers on two that lost power instead of removing them, across kills', () =>
  withTestRack(
    229,
    {
      ...{ speed: 60, withBmc: true },
      change: (scenario) => resizeScenario(scenario, size),
      changeFile: (text) => resizeRackFile(text, size),
    },
    async (testRack) => {
      await writeFile(join(testRack.folder, 'password'), bmcLogin.password);
      const login = ['power', 'login', 'rack.yaml', '--user', bmcLogin.user, '--password-file', 'password'];
      expect(await testRack.run(login, { isPlain: true })).toMatchObject({ exitCode: 0, err: '' });
      expectExit(await testRack.up(), 0);

      const off = await testRack.run(['rack', 'off', '--yes']);
      expectExit(off, 0);
      expect(off.events).toContainEqual(
        expect.objectContaining({ type: 'file.written', what: expect.stringContaining('etcd') as string }),
      );
      const order = doneOf(off, 'switch-off').map((name) => name.replace(/-\d/, ''));
      expect(order).toEqual(['node', 'node', 'cp', 'cp', 'cp']);
      expect(names.filter((name) => testRack.rack.machine(name).isOn)).toEqual([]);

      const on = await testRack.run(['rack', 'on']);
      expectExit(on, 0);
      expect(doneOf(on, 'switch-on').map((name) => name.replace(/-\d/, ''))).toEqual([
        'cp',
        'cp',
        'cp',
        'node',
        'node',
      ]);
      expect(doneOf(on, 'uncordon').toSorted()).toEqual(names);
      expect(testRack.rack.statistics().machines.get('node-1')).toMatchObject({ networkBoots: 1 });

      const memberIds = () => testRack.rack.statistics().etcdMembers.map(({ memberId }) => memberId);
      const before = memberIds();
      for (const name of ['cp-2', 'cp-3']) await testRack.rack.machine(name).powerOff();
      const runs: CommandRun[] = [];
      do runs.push(await testRack.run(['recover', '--yes'], { killAfter: 1, countsOnlyNewRecords: true }));
      while (runs.at(-1)?.signal === 'SIGKILL');
      expectExit(runs.at(-1)!, 0);
      expect(runs.length).toBeGreaterThan(2);
      expect(memberIds()).toEqual(before);
      expect(names.filter((name) => testRack.rack.machine(name).isOn)).toEqual(names);
    },
  ));
