import { mkdtemp, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { build } from 'rolldown';
import { prepareModules, usedLate } from '../../../packaging/prepare-modules.ts';

/**
 * Puts the program that simulated racks are operated with into a few files, once for all tests: it is started hundreds of times, and
 * to find its thousand modules takes longer than most of what it then does.
 */
export async function setup(): Promise<() => Promise<void>> {
  const folder = await mkdtemp(join(resolve('dist'), 'lab-'));
  await build({
    // `prepareModules` wants the others as files of their own.
    input: { 'rackwright-in-lab': 'test/sim/site/rackwright-in-lab.ts', zod: 'zod', ...usedLate },
    platform: 'node',
    external: ['koffi', 'react-devtools-core'],
    transform: { define: { 'process.env.NODE_ENV': '"production"' } },
    plugins: [...prepareModules],
    logLevel: 'warn',
    output: { dir: folder, format: 'esm' },
  });
  // Whatever process of a test starts a site finds it there.
  process.env['RACKWRIGHT_LAB_PROGRAM'] = folder;
  return () => rm(folder, { recursive: true, force: true });
}
