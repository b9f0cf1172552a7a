import { type LinstorOrder, linstorOrders, tellLinstor } from '../../../cluster/index.ts';
import { vdevsOf } from '../../../core/storage/vdevs.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { DataDisk } from '../disks/data-disks.ts';
import { diskLook } from '../disks/look-at-disks.ts';
import { poolDisks } from '../disks/pool-disks.ts';
import { diskNameOf } from '../disks/read-held-disks.ts';
import type { NodeAgent } from '../node-agent/node-agent.ts';
import { noLinstor } from '../read-storage-report.ts';
import { type MachinePool, nodePoolOf } from './machine-pool.ts';
import type { MakePool } from './make-pool.ts';
import { poolNotMade } from './pool-faults.ts';

/** Whether the node agent creates the pool. LINSTOR creates all that it can, so that most racks need no node agent. */
const isByAgent = ({ pool, isLocal }: MachinePool) => isLocal || (pool.mirror && pool.kind !== 'zfs');

const namesOf = (disks: readonly DataDisk[]) => disks.map(({ id }) => diskNameOf(id));

/** Builds the dependencies of the pool steps from a rack's machines, node agents and LINSTOR. */
export function poolDeps(rack: OpenRack, agent: NodeAgent): Pick<MakePool, 'clock' | 'look' | 'create'> {
  const { cluster, options, ports } = rack;
  const { spec } = options.rackFile;
  const look = diskLook(rack);
  return {
    clock: ports.clock,
    async look(wanted, signal) {
      const { entry, pool, isLocal } = wanted;
      const seen = { ...(await look(entry, signal)), ...(isLocal && { linstor: undefined }) };
      if (seen.linstor === undefined && !isLocal) throw noLinstor({ rack: spec.name });
      if (!isByAgent(wanted) || seen.linstor?.pools.some(({ node, name }) => node === entry.name && name === pool.name))
        return seen;
      const known = poolDisks(entry, pool, seen);
      if (known.kind === 'unclear' || known.disks.length === 0) return seen;
      return { ...seen, survey: await agent.survey(entry.name, nodePoolOf(wanted), namesOf(known.disks), signal) };
    },
    async create(wanted, disks, signal) {
      const {
        entry: { name },
        pool,
        isLocal,
      } = wanted;
      const tell = (order: LinstorOrder) => cluster.kube((client) => tellLinstor(client, order, signal));
      if (isByAgent(wanted)) {
        const { obstacles } = await agent.make(name, nodePoolOf(wanted), namesOf(disks), signal);
        if (obstacles.length > 0) throw poolNotMade({ name, reasons: obstacles });
        if (!isLocal) await tell(linstorOrders.adoptThinPool(name, pool.name));
      } else {
        const paths = disks.map(({ disk }) => disk.path);
        await tell(linstorOrders.makePool(name, pool, vdevsOf(paths, pool.mirror)));
      }
    },
  };
}
