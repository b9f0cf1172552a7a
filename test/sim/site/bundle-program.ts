import { mkdtemp, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { bundle } from '../../../packaging/bundle.ts';

/**
 * Puts the program that simulated racks are operated with into a few files, once for all tests: it is started hundreds of times, and
 * to find its thousand modules takes longer than most of what it then does.
 */
export async function setup(): Promise<() => Promise<void>> {
  const folder = await mkdtemp(join(resolve('dist'), 'lab-'));
  await bundle(folder, 'bin/demo/simulated-rackwright.ts');
  // Whatever process of a test starts a site finds it there.
  process.env['RACKWRIGHT_LAB_PROGRAM'] = folder;
  return () => rm(folder, { recursive: true, force: true });
}
