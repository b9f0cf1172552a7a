import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { TestRack } from './start-test-rack.ts';

const home = 'second';

/**
 * Sets up a second operator's folder with the same rack file and separate boot server ports. Returns the arguments that
 * make a command use it.
 */
export async function secondComputer(testRack: TestRack): Promise<string[]> {
  await mkdir(join(testRack.folder, home));
  const text = await readFile(join(testRack.folder, 'rack.yaml'), 'utf8');
  const ownPorts = text.replaceAll(
    /: 2([0-3])(\d{3})$/gm,
    (_, kind: string, rest: string) => `: 2${kind}${Number(rest) + 500}`,
  );
  await writeFile(join(testRack.folder, home, 'rack.yaml'), ownPorts.replace('talos.efi', '../talos.efi'));
  return [`${home}/rack.yaml`, '--state', `${home}/state`];
}

/** Like `secondComputer`, for an operator who also has the cluster secrets. */
export async function secondComputerWithKeys(testRack: TestRack): Promise<string[]> {
  const second = await secondComputer(testRack);
  await cp(join(testRack.folder, '.local/state/rackwright/demo'), join(testRack.folder, home, 'state'), {
    recursive: true,
  });
  await cp(join(testRack.folder, 'demo.kubeconfig'), join(testRack.folder, home, 'demo.kubeconfig'));
  return second;
}
