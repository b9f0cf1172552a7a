import { cp, mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { TestRack } from './start-test-rack.ts';

/** Leaves only the rack file and the keys. */
export async function keepOnlyKeys({ folder }: TestRack): Promise<void> {
  const state = join(folder, '.local/state/rackwright/demo');
  await cp(join(state, 'secrets.age'), join(folder, 'secrets.age'));
  for (const path of [state, join(folder, 'demo.kubeconfig'), join(folder, 'demo.talosconfig')])
    await rm(path, { recursive: true, force: true });
  await mkdir(state, { mode: 0o700 });
  await cp(join(folder, 'secrets.age'), join(state, 'secrets.age'));
}
