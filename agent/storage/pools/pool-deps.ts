import { type LinstorRequest, linstorRequests, sendToLinstor } from '../../../cluster/index.ts';
import { vdevsOf } from '../../../core/storage/vdevs.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { DataDisk } from '../disks/data-disks.ts';
import { diskInspector } from '../disks/inspect-disks.ts';
import { resolvePoolDisks } from '../disks/pool-disks.ts';
import { diskNameOf } from '../disks/read-disk-contents.ts';
import type { NodeAgentClient } from '../node-agent/node-agent-client.ts';
import { noLinstor } from '../read-storage-report.ts';
import type { CreatePoolOptions } from './create-pool.ts';
import { type MachinePool, nodePoolOf } from './machine-pool.ts';
import { poolNotCreated } from './pool-faults.ts';

/** Whether the node agent creates the pool. LINSTOR creates all that it can, so that most racks need no node agent. */
const needsNodeAgent = ({ pool, isLocal }: MachinePool) => isLocal || (pool.mirror && pool.kind !== 'zfs');

const namesOf = (disks: readonly DataDisk[]) => disks.map(({ id }) => diskNameOf(id));

/** Builds the dependencies of the pool steps from a rack's machines, node agents and LINSTOR. */
export function poolDeps(
  rack: OpenRack,
  agent: NodeAgentClient,
): Pick<CreatePoolOptions, 'clock' | 'inspect' | 'create'> {
  const { cluster, options, ports } = rack;
  const { spec } = options.rackFile;
  const inspect = diskInspector(rack);
  return {
    clock: ports.clock,
    async inspect(wanted, signal) {
      const { entry, pool, isLocal } = wanted;
      const seen = { ...(await inspect(entry, signal)), ...(isLocal && { linstor: undefined }) };
      if (seen.linstor === undefined && !isLocal) throw noLinstor({ rack: spec.name });
      if (
        !needsNodeAgent(wanted) ||
        seen.linstor?.pools.some(({ node, name }) => node === entry.name && name === pool.name)
      )
        return seen;
      const known = resolvePoolDisks(entry, pool, seen);
      if (known.kind === 'unclear' || known.disks.length === 0) return seen;
      return { ...seen, survey: await agent.survey(entry.name, nodePoolOf(wanted), namesOf(known.disks), signal) };
    },
    async create(wanted, disks, signal) {
      const {
        entry: { name },
        pool,
        isLocal,
      } = wanted;
      const send = (request: LinstorRequest) => cluster.kube((client) => sendToLinstor(client, request, signal));
      if (needsNodeAgent(wanted)) {
        const { obstacles } = await agent.make(name, nodePoolOf(wanted), namesOf(disks), signal);
        if (obstacles.length > 0) throw poolNotCreated({ name, reasons: obstacles });
        if (!isLocal) await send(linstorRequests.adoptThinPool(name, pool.name));
      } else {
        const paths = disks.map(({ disk }) => disk.path);
        await send(linstorRequests.makePool(name, pool, vdevsOf(paths, pool.mirror)));
      }
    },
  };
}
