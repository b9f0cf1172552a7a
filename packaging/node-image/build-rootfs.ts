import { chmod, copyFile, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { bundleProgram } from './bundle-program.ts';
import { tools } from './debian-tools.ts';
import { unpackDebian } from './unpack-debian.ts';

/** The image's entrypoint: Node and the bundled program. */
export const entrypoint = ['/usr/bin/node', '/usr/lib/rackwright/node-agent.mjs'] as const;

interface Target {
  /** The Node binary to include. */
  readonly node: string;
  /** The Debian architecture, if it is not this host's. */
  readonly architecture?: string | undefined;
}

/**
 * Builds the node agent's root filesystem in a directory: Debian tools, Node and the program. `extraPackages` adds packages.
 * Returns the included packages.
 */
export async function buildRootfs(
  root: string,
  extraPackages: readonly string[] = [],
  target: Target = { node: process.execPath },
): Promise<readonly string[]> {
  const packages = await unpackDebian([...tools, ...extraPackages], root, target.architecture);
  const [node, program] = entrypoint;
  await copyFile(target.node, join(root, node));
  await chmod(join(root, node), 0o755);
  await mkdir(join(root, 'usr/lib/rackwright'), { recursive: true });
  await bundleProgram('bin/node/node-agent.ts', join(root, program));
  return packages;
}
