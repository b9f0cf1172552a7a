import type { NodeWorld } from '../node-world.ts';
import { zpool } from '../pools/pool-commands.ts';
import { say } from '../reading/read-node.ts';

/** A disk that holds data of a ZFS pool, or did. */
export interface ZpoolLeaf {
  /** What `zpool` is told: the name of a dead disk may be that of another one by now. */
  readonly id: string;
  /** Its kernel name, or that of its partition; absent when it is dead. */
  readonly device: string | undefined;
  /** What it is a part of: `mirror`, `replacing`, `spare` …; empty right below the pool. */
  readonly within: string;
}

/** What `zpool` prints. Fault `node/unread`. */
export function askZpool(world: NodeWorld, ...words: string[]): Promise<string> {
  const [program, ...args] = zpool(...words);
  return say(world, program, args);
}

/** Without logs, caches and idle spares. Fault `node/unread`. */
export async function readLeaves(world: NodeWorld, group: string, tries = 3): Promise<readonly ZpoolLeaf[]> {
  const rows = rowsOf(await askZpool(world, 'status', '-L', group));
  const ids = rowsOf(await askZpool(world, 'status', '-g', group));
  const shapeOf = (all: typeof rows) => all.map(({ depth, state }) => `${depth} ${state}`).join();
  // A replacement may have ended between the two.
  if (shapeOf(rows) !== shapeOf(ids)) return tries > 1 ? readLeaves(world, group, tries - 1) : [];
  return rows.flatMap(({ depth, name, state }, at) => {
    if ((rows[at + 1]?.depth ?? 0) > depth || name.startsWith('indirect-')) return [];
    const parent = rows.slice(0, at).findLast((row) => row.depth < depth)?.name ?? '';
    const device = ['ONLINE', 'DEGRADED'].includes(state) ? name : undefined;
    return [{ id: ids[at]?.name ?? '', device, within: parent.replace(/-\d+$/, '') }];
  });
}

/** The lines that are indented below that of the pool. */
function rowsOf(status: string) {
  const [, tree = ''] = /^\tNAME .*\n\t\S.*\n((?:\t +.*\n?)+)/m.exec(status) ?? [];
  return [...tree.matchAll(/^\t( +)(\S+) +(\S+)/gm)].map(([, indent = '', name = '', state = '']) => ({
    depth: indent.length,
    name,
    state,
  }));
}
