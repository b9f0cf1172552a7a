import { build } from 'rolldown';

/** Bundles a program that runs on a node, with its dependencies, into one file. */
export async function bundleProgram(input: string, file: string): Promise<void> {
  await build({
    input,
    platform: 'node',
    logLevel: 'warn',
    output: { file, format: 'esm', codeSplitting: false, minify: { compress: true, mangle: false, codegen: true } },
  });
}
