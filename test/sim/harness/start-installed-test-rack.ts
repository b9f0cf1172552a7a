import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readFile, rename, rmdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { inspect } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { parse } from 'yaml';
import type { RackScenario } from '../../../simulator/scenario.ts';
import { expectExit } from './expect-exit.ts';
import { type InstallSnapshot, restoreSnapshot, takeSnapshot } from './install-snapshot.ts';
import { relocateSnapshot, renumber } from './relocate-snapshot.ts';
import { programFolder, startTestRack, type TestRack } from './start-test-rack.ts';

type Options = Parameters<typeof startTestRack>[0];

/**
 * Starts a rack on which the machines of the rack file are an installed, ready cluster. Other machines are powered off,
 * and the scenario's faults apply only after the install.
 *
 * The state is a snapshot of a real `up`. Tests with the same rack file and hardware share it. It is stored beside the
 * bundled command, so it never outlives the code that made it.
 */
export async function startInstalledTestRack(options: Options): Promise<TestRack> {
  if (options.withBmc) throw new Error('a rack with BMCs has its own certificates, so it needs its own up');
  const start = () => startTestRack({ ...options, isPoweredOff: true });
  const probe = await start();
  const [rackFile, { scenario }] = [(await probe.file('rack.yaml')).text, probe];
  await probe.close();

  const { boot, ...spec } = parse(rackFile) as { boot: object; machines: { name: string }[] };
  const machines = scenario.machines
    .filter(({ name }) => spec.machines.some((one) => one.name === name))
    .map((machine) => ({ ...machine, faults: [] }));
  const inputs = [spec, { ...boot, ports: undefined }, machines, scenario.lan, scenario.fluxInstallsCni];
  const text = inspect(inputs, { depth: null, sorted: true, maxStringLength: null, breakLength: Infinity });
  const key = createHash('sha256')
    .update(renumber(text, options.number, 0))
    .digest('hex');
  const snapshot = await shared(join(programFolder, `installed-${key}`), () =>
    install(options.number, { ...scenario, machines }, rackFile),
  );

  const testRack = await start();
  try {
    await restoreSnapshot(testRack, relocateSnapshot(snapshot, options.number));
    return testRack;
  } catch (thrown) {
    await testRack.close();
    throw thrown;
  }
}

async function install(number: number, scenario: RackScenario, rackFile: string): Promise<InstallSnapshot> {
  const speed = 60;
  const testRack = await startTestRack({
    number,
    speed,
    change: () => ({ ...scenario, speed }),
    changeFile: () => rackFile,
  });
  try {
    expectExit(await testRack.up(), 0);
    return await takeSnapshot(testRack, number);
  } finally {
    await testRack.close();
  }
}

/** Makes the snapshot once for all test processes. If that fails, the next test tries and reports its own failure. */
async function shared(path: string, make: () => Promise<InstallSnapshot>): Promise<InstallSnapshot> {
  const lock = `${path}.lock`;
  while (!(await tryLock(lock))) await setTimeout(100);
  try {
    if (!existsSync(path)) {
      await writeFile(`${path}.new`, serialize(await make()));
      await rename(`${path}.new`, path);
    }
  } finally {
    await rmdir(lock);
  }
  return deserialize(await readFile(path)) as InstallSnapshot;
}

/** Not a recursive mkdir, which fails if the holder removes the directory while it is being checked. */
const tryLock = (lock: string): Promise<boolean> =>
  mkdir(lock).then(
    () => true,
    (thrown: unknown) => {
      if ((thrown as NodeJS.ErrnoException).code !== 'EEXIST') throw thrown;
      return false;
    },
  );
