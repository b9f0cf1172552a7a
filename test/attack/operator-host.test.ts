import { execFileSync } from 'node:child_process';
import { chmod, mkdir, readdir, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { resizeRackFile, resizeScenario } from '../../simulator/resize-rack.ts';
import { expectExit } from '../sim/harness/expect-exit.ts';
import type { TestRack } from '../sim/harness/start-test-rack.ts';
import { allWipes, withTestRack } from '../sim/harness/with-test-rack.ts';

const size = { controlPlanes: 1, workers: 0 };
const atRack = (visit: (testRack: TestRack) => Promise<void>) =>
  withTestRack(
    210,
    { change: (scenario) => resizeScenario(scenario, size), changeFile: (text) => resizeRackFile(text, size) },
    visit,
  );
const year = 365 * 24;

describe("on the operator's computer", () => {
  it('secrets generated during a clock jump are applied to no machine, and every later run fails early', () =>
    atRack(async (testRack) => {
      // The fourth record starts the step that generates them, and the fifth confirms it.
      const leaps = [
        { after: 4, hours: 2 * year },
        { after: 5, hours: -2 * year },
      ];
      expectExit(await testRack.up(undefined, { leaps }), 3, 'talos/authority-not-begun');
      expectExit(await testRack.up(['--yes']), 3, 'talos/authority-not-begun');
      expect(allWipes(testRack)).toBe(0);
    }));

  it('file modes do not depend on the umask, and a symlink into a world-writable folder is refused', () =>
    atRack(async (testRack) => {
      const state = join(testRack.folder, '.local/state/rackwright/demo');
      const rightsWith = async (umask: number) => {
        const machine = testRack.rack.machine('cp-1');
        await machine.powerOff();
        machine.powerOn();
        const before = process.umask(umask);
        try {
          expectExit(await testRack.up(undefined, { killAfter: 6 }), 'SIGKILL');
        } finally {
          process.umask(before);
        }
        const entries = await readdir(testRack.folder, { recursive: true, withFileTypes: true });
        const own = entries
          .map((entry) => join(entry.parentPath, entry.name))
          .filter((path) => /\/\.(local|config)\//.test(path));
        const rights = await Promise.all(own.map(async (path) => [path, (await stat(path)).mode & 0o777] as const));
        await rm(state, { recursive: true });
        await rm(join(testRack.folder, '.config'), { recursive: true });
        // Lock names and writer numbers differ from run to run.
        return rights.filter(([path]) => !/(writer|fence)-/.test(path)).toSorted();
      };
      const open = await rightsWith(0);
      expect(open.length).toBeGreaterThan(5);
      expect(open.filter(([, mode]) => (mode & 0o077) !== 0)).toEqual([]);
      expect(await rightsWith(0o077)).toEqual(open);

      const foreign = join(testRack.folder, 'foreign');
      await mkdir(foreign);
      await chmod(foreign, 0o777);
      await symlink(foreign, state);
      expectExit(await testRack.up(), 3, 'platform/folder-open');
      expect(await readdir(foreign)).toEqual([]);
    }));

  it('a tampered journal starts nothing, and the fault says what was found', () =>
    atRack(async (testRack) => {
      const state = join(testRack.folder, '.local/state/rackwright/demo');
      const journal = join(state, 'journal.jsonl');
      for (const killAfter of [5, 1]) expectExit(await testRack.up(undefined, { killAfter }), 'SIGKILL');
      const intact = await readFile(journal, 'utf8');
      const lines = intact.split(/(?<=\n)/);
      const replaceWith = (text: string) => () => writeFile(journal, text);
      const attacks: readonly (readonly [code: string, exitCode: 1 | 3 | 4, attack: () => Promise<void>])[] = [
        ['core/journal-older', 3, replaceWith(lines.slice(0, 3).join(''))],
        ['core/journal-older', 3, replaceWith('')],
        ['core/journal-broken', 1, replaceWith(intact.replace('"by":"flags"', '"by":"prompt"'))],
        ['core/journal-broken', 1, replaceWith([...lines.slice(3), ...lines.slice(0, 3)].join(''))],
        ['platform/path-wrong', 4, () => mkdir(journal)],
        ['platform/no-file', 4, async () => void execFileSync('mkfifo', [journal])],
        ['platform/folder-open', 3, () => chmod(state, 0o777)],
      ];
      for (const [code, exitCode, attack] of attacks) {
        await rm(journal, { recursive: true, force: true });
        await attack();
        expectExit(await testRack.up(), exitCode, code);
      }
      expect(allWipes(testRack)).toBe(0);
    }));
});
