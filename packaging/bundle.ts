import { basename } from 'node:path';
import { build, type OutputChunk } from 'rolldown';

/**
 * Modules that are loaded together share one chunk with their dependencies: each extra file adds about 2 ms to startup.
 */
export const together = [
  // Needed by every command, or by every command that only prints a result.
  {
    name: 'start',
    test: /\/bin\/(run-process|session\/(printing\/(report-faults|watch-list|print-listing)|paths\/find-state))\.ts$/,
  },
  { name: 'rack-file', test: /\/bin\/session\/rack\/load-rack\.ts$/ },
];

/** Worker thread entry points. The code that opens a thread finds it by this name, next to its own file. */
const threads = { 'reading-thread': 'bin/tui/reading-thread.ts' };

/** Modules that may have side effects on import. All others are dropped when unused. */
const withSideEffects = /\/node_modules\/(?!@kubernetes\/client-node\/dist\/)/;

/**
 * Bundles Rackwright and its dependencies into a few chunks in `folder`, so that a command loads only what it needs.
 * Without `folder` nothing is written. koffi stays external because it has a native binary.
 */
export async function bundle(folder?: string, program = 'bin/rackwright.ts'): Promise<readonly OutputChunk[]> {
  const { output } = await build({
    input: { [basename(program, '.ts')]: program, ...threads },
    platform: 'node',
    // react-devtools-core is only for developing Ink and is never loaded.
    external: ['koffi', 'react-devtools-core'],
    transform: { define: { 'process.env.NODE_ENV': '"production"' } },
    treeshake: {
      moduleSideEffects: (id) =>
        [program, ...Object.values(threads)].some((one) => id.endsWith(one)) || withSideEffects.test(id),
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
  return output.filter((one) => one.type === 'chunk');
}
