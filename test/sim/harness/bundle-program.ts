import { mkdtemp, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { bundle } from '../../../packaging/bundle.ts';

/**
 * Bundles the CLI for simulated racks once for all tests. It is started hundreds of times, and resolving its thousand
 * modules takes longer than most commands do.
 */
export async function setup(): Promise<() => Promise<void>> {
  const folder = await mkdtemp(join(resolve('dist'), 'lab-'));
  await bundle(folder, 'bin/demo/simulated-rackwright.ts');
  // Every test process that starts a rack finds the bundle through this variable.
  process.env['RACKWRIGHT_LAB_PROGRAM'] = folder;
  return () => rm(folder, { recursive: true, force: true });
}
