import { copyFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { build, type OutputChunk } from 'rolldown';
import { readCommit } from './read-commit.ts';
import { renderNotices } from './render-notices.ts';

/**
 * Modules that are loaded together share one chunk with their dependencies: each extra file adds about 2 ms to startup.
 */
export const together = [
  // Needed by every command, or by every command that only prints a result.
  {
    name: 'start',
    test: /\/bin\/(run-process|session\/(printing\/(report-faults|watch-list|print-listing)|paths\/find-state))\.ts$/,
  },
  // It imports each of its hundreds of modules dynamically.
  { name: 'systeminformation', test: /\/node_modules\/systeminformation\// },
  { name: 'rack-file', test: /\/bin\/session\/rack\/load-rack\.ts$/ },
  { name: 'certificates', test: /\/bin\/actions\/access\/list-certs\.ts$/ },
  { name: 'machines', test: /\/bin\/actions\/inspect\/get-machines\.ts$/ },
];

/** Worker threads and child processes. The code that starts one finds it by this name, next to its own file. */
const otherEntries = {
  'reading-thread': 'bin/tui/reading-thread.ts',
  'simulated-rackwright': 'bin/demo/simulated-rackwright.ts',
};

/** Modules that may have side effects on import. All others are dropped when unused. */
const withSideEffects = /\/node_modules\/(?!@kubernetes\/client-node\/dist\/)/;

/**
 * Bundles Rackwright and its dependencies into a few chunks in `folder`, so that a command loads only what it needs.
 * Without `folder` nothing is written. koffi stays external because it has a native binary.
 */
export async function bundle(folder?: string, program = 'bin/rackwright.ts'): Promise<readonly OutputChunk[]> {
  const { output } = await build({
    input: { [basename(program, '.ts')]: program, ...otherEntries },
    platform: 'node',
    // react-devtools-core is only for developing Ink and is never loaded.
    external: ['koffi', 'react-devtools-core'],
    transform: { define: { 'process.env.NODE_ENV': '"production"', RACKWRIGHT_COMMIT: JSON.stringify(readCommit()) } },
    treeshake: {
      moduleSideEffects: (id) =>
        [program, ...Object.values(otherEntries)].some((one) => id.replaceAll('\\', '/').endsWith(one)) ||
        withSideEffects.test(id.replaceAll('\\', '/')),
    },
    logLevel: 'warn',
    write: folder !== undefined,
    output: {
      ...(folder === undefined ? {} : { dir: folder }),
      format: 'esm',
      // Minify for faster startup, but keep names so that stack traces stay readable.
      minify: { compress: true, mangle: false, codegen: true },
      codeSplitting: { groups: together },
      entryFileNames: '[name].js',
      chunkFileNames: ({ name }) => `${basename(name)}-[hash].js`,
    },
  });
  const chunks = output.filter((one) => one.type === 'chunk');
  if (folder !== undefined) {
    await copyFile('simulator/flux-install.yaml', join(folder, 'flux-install.yaml'));
    await writeFile(join(folder, 'NOTICES.txt'), renderNotices(chunks));
  }
  return chunks;
}
