import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { OutputChunk } from 'rolldown';

export interface BundledPackage {
  readonly name: string;
  readonly version: string;
  readonly license: string;
  readonly folder: string;
}

const packageFolder = /^[^\0].*[\\/]node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/;

/** Lists the npm packages that have code in these chunks. */
export function bundledPackages(chunks: readonly OutputChunk[]): readonly BundledPackage[] {
  const folders = new Set(
    chunks.flatMap(({ moduleIds }) => moduleIds).flatMap((id) => packageFolder.exec(id)?.[0] ?? []),
  );
  return [...folders].toSorted().map((folder) => ({
    ...(JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as BundledPackage),
    folder,
  }));
}
