import { chmod, copyFile, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { bundleProgram } from './bundle-program.ts';
import { tools } from './debian-tools.ts';
import { unpackDebian } from './unpack-debian.ts';

/** The image's entrypoint: Node and the bundled program. */
export const entrypoint = ['/usr/bin/node', '/usr/lib/rackwright/node-agent.mjs'] as const;

/**
 * Builds the node agent's root filesystem in a directory: Debian tools, Node and the program. `extraPackages` adds packages.
 * Returns the included packages.
 */
export async function buildRootfs(root: string, extraPackages: readonly string[] = []): Promise<readonly string[]> {
  const packages = await unpackDebian([...tools, ...extraPackages], root);
  const [node, program] = entrypoint;
  await copyFile(process.execPath, join(root, node));
  await chmod(join(root, node), 0o755);
  await mkdir(join(root, 'usr/lib/rackwright'), { recursive: true });
  await bundleProgram('bin/node/node-agent.ts', join(root, program));
  return packages;
}
