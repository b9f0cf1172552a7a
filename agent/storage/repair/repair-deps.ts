import { type LinstorOrder, type StorageReading, tellLinstor } from '../../../cluster/index.ts';
import type { Clock } from '../../../core/ports.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { type NodeAgent, nodeAgent } from '../node-agent/node-agent.ts';
import { readKnownStorage } from '../read-storage-report.ts';

export interface RepairDeps {
  /** Reads LINSTOR. Throws `agent/no-linstor` instead of returning an empty reading. */
  readonly read: (signal: AbortSignal) => Promise<StorageReading>;
  readonly tell: (order: LinstorOrder, signal: AbortSignal) => Promise<void>;
  readonly agent: Pick<NodeAgent, 'listen' | 'link'>;
  readonly clock: Pick<Clock, 'monotonic' | 'sleep'>;
}

/** Builds the dependencies of the repair steps from a rack's LINSTOR and node agents. */
export const repairDeps = ({ cluster: { kube }, options, ports: { clock } }: OpenRack): RepairDeps => ({
  clock,
  agent: nodeAgent(options.rackFile.spec, kube, clock),
  tell: (order, signal) => kube((client) => tellLinstor(client, order, signal)),
  read: (signal) => readKnownStorage(options.rackFile.spec.name, kube, signal),
});
