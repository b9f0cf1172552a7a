import type { NodeHost } from '../node-host.ts';
import { zpool } from '../pools/pool-commands.ts';
import { readOutput } from '../reading/read-node.ts';

/** A leaf vdev: a disk that holds, or held, data of a ZFS pool. */
export interface ZpoolLeaf {
  /** The GUID to pass to `zpool`. The name of a failed disk may now belong to another disk. */
  readonly id: string;
  /** The kernel name of the disk or its partition. Absent if it has failed. */
  readonly device: string | undefined;
  /** The type of its parent vdev: `mirror`, `replacing`, `spare`, … Empty at the top level. */
  readonly within: string;
}

/** Runs `zpool` and returns its output. Fault `node/unread`. */
export function runZpool(host: NodeHost, ...words: string[]): Promise<string> {
  const [program, ...args] = zpool(...words);
  return readOutput(host, program, args);
}

/** Lists the data disks of a pool, without logs, caches and idle spares. Fault `node/unread`. */
export async function readLeaves(host: NodeHost, group: string, tries = 3): Promise<readonly ZpoolLeaf[]> {
  const rows = rowsOf(await runZpool(host, 'status', '-L', group));
  const ids = rowsOf(await runZpool(host, 'status', '-g', group));
  const shapeOf = (all: typeof rows) => all.map(({ depth, state }) => `${depth} ${state}`).join();
  // A replacement may have finished between the two calls.
  if (shapeOf(rows) !== shapeOf(ids)) return tries > 1 ? readLeaves(host, group, tries - 1) : [];
  return rows.flatMap(({ depth, name, state }, at) => {
    if ((rows[at + 1]?.depth ?? 0) > depth || name.startsWith('indirect-')) return [];
    const parent = rows.slice(0, at).findLast((row) => row.depth < depth)?.name ?? '';
    const device = ['ONLINE', 'DEGRADED'].includes(state) ? name : undefined;
    return [{ id: ids[at]?.name ?? '', device, within: parent.replace(/-\d+$/, '') }];
  });
}

/** Parses the rows that are indented under the pool's own row. */
function rowsOf(status: string) {
  const [, tree = ''] = /^\tNAME .*\n\t\S.*\n((?:\t +.*\n?)+)/m.exec(status) ?? [];
  return [...tree.matchAll(/^\t( +)(\S+) +(\S+)/gm)].map(([, indent = '', name = '', state = '']) => ({
    depth: indent.length,
    name,
    state,
  }));
}
