import { chmod, cp, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import about from '../../package.json' with { type: 'json' };
import { buildRootfs, entrypoint } from '../node-image/build-rootfs.ts';
import { unpackDebian } from '../node-image/unpack-debian.ts';
import { writeImage } from '../node-image/write-image.ts';
import { readCommit } from '../read-commit.ts';
import { nodeFlags } from '../set-up.ts';
import type { Architecture } from './architectures.ts';

/** The folders of the two OCI layouts. */
export interface Images {
  readonly rackwright: string;
  readonly nodeAgent: string;
  /** `NAME VERSION` of each Debian package in the images. */
  readonly debianPackages: readonly string[];
}

const home = '/usr/lib/rackwright';

/**
 * Builds the images of Rackwright and of the node agent in `work`, from the program folder of each architecture. Another
 * architecture than this host's is left out, with a warning, if the Debian mirror does not have it.
 */
export async function buildImages(programs: ReadonlyMap<Architecture, string>, work: string): Promise<Images> {
  const roots = { rackwright: new Map<string, string>(), nodeAgent: new Map<string, string>() };
  const packages = new Set<string>();
  for (const [{ npm, debian }, program] of programs) {
    const [own, agent] = [join(work, `rootfs-${npm}`), join(work, `agent-rootfs-${npm}`)];
    const foreign = npm === process.arch ? undefined : debian;
    try {
      const agentPackages = await buildRootfs(agent, [], { node: join(program, 'node'), architecture: foreign });
      const ownPackages = await unpackDebian(['libc6', 'libstdc++6'], own, foreign);
      for (const one of [...agentPackages, ...ownPackages]) packages.add(one);
    } catch (thrown) {
      if (foreign === undefined) throw thrown;
      console.error(`Warning: the images lack ${debian}, whose Debian packages are unavailable: ${String(thrown)}`);
      continue;
    }
    await cp(program, join(own, home), { recursive: true });
    for (const name of ['tmp', 'etc', 'root']) await mkdir(join(own, name), { recursive: true });
    await writeFile(join(own, 'etc/passwd'), 'root:x:0:0::/root:/sbin/nologin\n');
    await chmod(join(own, 'tmp'), 0o1777);
    roots.rackwright.set(debian, own);
    roots.nodeAgent.set(debian, agent);
  }
  const labels = {
    'org.opencontainers.image.version': about.version,
    'org.opencontainers.image.revision': readCommit(),
  };
  const [rackwright, nodeAgent] = [join(work, 'rackwright-image'), join(work, 'node-agent-image')];
  const common = { labels, tag: about.version };
  await writeImage(rackwright, {
    ...common,
    roots: roots.rackwright,
    entrypoint: [`${home}/node`, ...nodeFlags, `${home}/lib/rackwright.js`],
  });
  await writeImage(nodeAgent, { ...common, roots: roots.nodeAgent, entrypoint });
  return { rackwright, nodeAgent, debianPackages: [...packages].toSorted() };
}
