import type { NodePool } from '../../core/node-agent/protocol.ts';
import type { NodeHost } from '../node-host.ts';
import { lvmConfig } from '../reading/parse-lvm.ts';
import { type NodeReading, readOutput } from '../reading/read-node.ts';
import { runZpool } from '../zpools/read-zpool.ts';

/** The layout of an existing pool. */
export interface Layout {
  /** How it differs from the requested layout. */
  readonly mismatches: readonly string[];
  /** Mirrored LVM volumes that have lost a leg. */
  readonly degraded: readonly string[];
  /** It is known to have no volumes. */
  readonly isUnused: boolean;
}

/** Reads the layout of a pool; `undefined` if the node has no such pool. Fault `node/unread`. */
export async function readLayout(
  host: NodeHost,
  { physical }: Pick<NodeReading, 'physical'>,
  pool: NodePool,
): Promise<Layout | undefined> {
  const { kind, group, volume } = pool;
  if (kind === 'zfs') return readZpool(host, pool);
  if (physical.every((one) => one.group !== group)) return undefined;
  const columns = ['--noheadings', '--separator', ':', '--options', 'lv_name,segtype,lv_health_status'];
  const output = await readOutput(host, 'lvs', ['--all', '--config', lvmConfig, ...columns, group]);
  const rows = [...output.matchAll(/^ *(\[?)([^\]:\s]+)\]?:(.*):(.*)$/gm)].map(
    ([, hidden, name = '', type, health]) => ({
      isHidden: hidden !== '',
      name,
      type,
      health,
    }),
  );
  const isThin = rows.some(({ name, type }) => name === volume && type === 'thin-pool');
  const mirrors = rows.filter(
    ({ name, type }) => type === 'raid1' && [`${volume}_tdata`, `${volume}_tmeta`].includes(name),
  );
  return {
    mismatches: [
      ...(isThin === (kind === 'lvm-thin') ? [] : [`${group} is not of kind ${kind}`]),
      ...mirrorMismatches(pool, mirrors.length === 2),
    ],
    degraded: mirrors.filter(({ health }) => health === 'partial').map(({ name }) => name),
    isUnused: rows.every(({ isHidden, type }) => isHidden || type === 'thin-pool'),
  };
}

async function readZpool(host: NodeHost, pool: NodePool): Promise<Layout | undefined> {
  if (!(await runZpool(host, 'list', '-H', '-o', 'name')).split('\n').includes(pool.group)) return undefined;
  const status = await runZpool(host, 'status', pool.group);
  const [, state = 'in an unknown state'] = /^ *state: (\S+)/m.exec(status) ?? [];
  const mismatches = mirrorMismatches(pool, /^\s+mirror-\d/m.test(status));
  return {
    // A DEGRADED pool is accepted because it can be repaired.
    mismatches: ['ONLINE', 'DEGRADED'].includes(state) ? mismatches : [`${pool.group} is ${state}`, ...mismatches],
    degraded: [],
    isUnused: false,
  };
}

const mirrorMismatches = ({ group, mirror = false }: NodePool, isMirror: boolean) =>
  mirror === isMirror ? [] : [`${group} was created ${isMirror ? 'with' : 'without'} a mirror`];
