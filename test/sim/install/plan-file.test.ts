import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { StampedEvent } from '../../../core/event.ts';
import { mentions } from '../../fakes/mentions.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { type CommandRun, startTestRack, type TestRack } from '../harness/start-test-rack.ts';

const speed = 30;
let number = 130;

async function withTestRack(visit: (testRack: TestRack) => Promise<void>): Promise<void> {
  const testRack = await startTestRack({ number: ++number, speed });
  try {
    await visit(testRack);
  } finally {
    await testRack.close();
  }
}

const plan = (testRack: TestRack, ...flags: string[]) => testRack.run(['plan', 'install', 'rack.yaml', ...flags]);
const planFile = 'demo.plan.json';
const apply = (testRack: TestRack, ...flags: string[]) => testRack.run(['apply', planFile, ...flags]);

const faultOf = ({ events }: CommandRun) => {
  const last = events.findLast((event) => event.type === 'run.finished');
  return last?.type === 'run.finished' ? last.fault : undefined;
};
const of = <Type extends StampedEvent['type']>({ events }: CommandRun, type: Type) =>
  events.filter((event): event is Extract<StampedEvent, { type: Type }> => event.type === type);
const wipes = (testRack: TestRack) =>
  [...testRack.rack.statistics().machines.values()].flatMap((machine) => [...machine.wipes.values()]);

describe('a plan file', () => {
  it.concurrent('is written without side effects, applied once, and then has nothing left to do', () =>
    withTestRack(async (testRack) => {
      const planned = await plan(testRack);
      expectExit(planned, 2);
      expect(wipes(testRack).filter((count) => count > 0)).toEqual([]);
      await expect(testRack.journal()).rejects.toThrow('ENOENT');
      const { text, mode } = await testRack.file(planFile);
      expect(mode).toBe(0o600);
      expect(text).not.toMatch(/BEGIN|PRIVATE|AGE-SECRET/);
      const [proposed] = of(planned, 'plan.proposed');
      const node = proposed?.plan.machines.find(({ name }) => name === 'node-3');
      expect(node?.writes).toMatchObject({ wwid: 'naa.55cd2e4152c1ab10' });
      expect(node?.fingerprint).toMatch(/^[\w+/]{43}=$/);
      expect(node?.changes).toContainEqual({ document: 'main', path: 'machine.type', after: 'worker' });
      expect(of(planned, 'check.finished').filter(({ status }) => status === 'fail')).toEqual([]);

      const edited = join(testRack.folder, 'edited');
      await writeFile(edited, text.replace('naa.55cd2e4152c1ab10', 'naa.55cd2e4152c1ab11'));
      const refused = await testRack.run(['apply', 'edited', '--yes']);
      expectExit(refused, 4, 'installer/plan-edited');

      const asked = await apply(testRack, '--yes');
      expectExit(asked, 3, 'installer/not-approved');
      expect(asked.err).toContain('--confirm node-3');
      expect(wipes(testRack).filter((count) => count > 0)).toEqual([]);

      const killed = await testRack.run(['apply', planFile, '--yes', '--confirm', 'node-3'], { killAfter: 9 });
      expectExit(killed, 'SIGKILL');
      expectExit(await apply(testRack, '--yes'), 0);
      expect(wipes(testRack).filter((count) => count > 0)).toEqual([1, 1, 1, 1, 1, 1]);
      const again = await plan(testRack);
      expectExit(again, 0);
      expect(await readFile(join(testRack.folder, planFile), 'utf8')).toBe(text);
    }));

  it.concurrent('is rejected if a machine or the rack file has changed, and names the change', () =>
    withTestRack(async (testRack) => {
      expectExit(await plan(testRack), 2);
      await testRack.changeFile((text) => `${text}# A comment is not a change.\n`);
      const cp = testRack.rack.machine('cp-2');
      await cp.powerOff();
      cp.powerOn();
      const changed = await apply(testRack, '--yes', '--confirm', 'demo');
      expectExit(changed, 3, 'installer/facts-changed');
      expect(faultOf(changed)?.title).toMatch(/cp-2.* \S{44}.* \S{44}/);

      await testRack.changeFile((text) => text.replace('cni: none', 'cni: flannel'));
      const other = await apply(testRack, '--yes', '--confirm', 'demo');
      expectExit(other, 3, 'installer/rack-file-changed');
      await testRack.changeFile((text) => text.replace('name: demo', 'name: other'));
      const foreign = await apply(testRack, '--yes');
      expectExit(foreign, 4, 'installer/plan-of-other-rack');
      expect(wipes(testRack).filter((count) => count > 0)).toEqual([]);
    }));

  it.concurrent('a failed check blocks only its own machine, until it is overridden with a reason', () =>
    withTestRack(async (testRack) => {
      await testRack.changeFile((text) => text.replace('version: v1.13.9', 'version: v1.14.0'));
      const dry = await testRack.up(['--dry-run']);
      expectExit(dry, 3, 'installer/checks-failed');
      expect(faultOf(dry)?.title).toMatch(mentions('talos-version', 'v1.13.9', 'v1.14.0'));
      const final = await testRack.up(['--dry-run', '--override', 'install-disk=because']);
      expectExit(final, 4, 'installer/override-refused');
      const some = await testRack.up(['--dry-run', '--override', 'talos-version@cp-1=a try in the lab']);
      expectExit(some, 2);
      const [proposed] = of(some, 'plan.proposed');
      const written = proposed?.plan.machines.filter(({ writes }) => writes !== undefined).map(({ name }) => name);
      expect(written).toEqual(['cp-1']);
      expect(proposed?.plan.machines.find(({ name }) => name === 'cp-2')?.blockedBy).toEqual(['talos-version']);
      expect(
        of(some, 'check.finished').filter(({ check, override }) => check === 'talos-version' && override !== undefined),
      ).toMatchObject([{ check: 'talos-version', machine: 'cp-1', status: 'fail', override: 'a try in the lab' }]);
      expect(wipes(testRack).filter((count) => count > 0)).toEqual([]);
    }));
});
