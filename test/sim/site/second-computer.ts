import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Site } from './start-site.ts';

const home = 'second';

/**
 * Sets up a second operator's folder with the same rack file and separate boot server ports. Returns the arguments that
 * make a command use it.
 */
export async function secondComputer(site: Site): Promise<string[]> {
  await mkdir(join(site.folder, home));
  const text = await readFile(join(site.folder, 'rack.yaml'), 'utf8');
  const ownPorts = text.replaceAll(
    /: 2([0-3])(\d{3})$/gm,
    (_, kind: string, rest: string) => `: 2${kind}${Number(rest) + 500}`,
  );
  await writeFile(join(site.folder, home, 'rack.yaml'), ownPorts.replace('talos.efi', '../talos.efi'));
  return [`${home}/rack.yaml`, '--state', `${home}/state`];
}

/** Like `secondComputer`, for an operator who also has the cluster secrets. */
export async function secondComputerWithKeys(site: Site): Promise<string[]> {
  const second = await secondComputer(site);
  await cp(join(site.folder, '.local/state/rackwright/demo'), join(site.folder, home, 'state'), { recursive: true });
  await cp(join(site.folder, 'demo.kubeconfig'), join(site.folder, home, 'demo.kubeconfig'));
  return second;
}
