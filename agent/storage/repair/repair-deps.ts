import {
  findSatellitePod,
  type LinstorRequest,
  type SatellitePod,
  type StorageReading,
  sendToLinstor,
} from '../../../cluster/index.ts';
import type { Clock } from '../../../core/ports.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { type NodeAgentClient, nodeAgentClient } from '../node-agent/node-agent-client.ts';
import { requireStorageReading } from '../read-storage-report.ts';

export interface RepairDeps {
  /** Reads LINSTOR. Throws `agent/no-linstor` instead of returning an empty reading. */
  readonly read: (signal: AbortSignal) => Promise<StorageReading>;
  readonly send: (request: LinstorRequest, signal: AbortSignal) => Promise<void>;
  readonly satellite: (node: string, signal: AbortSignal) => Promise<SatellitePod>;
  readonly agent: Pick<NodeAgentClient, 'listen' | 'link'>;
  readonly clock: Pick<Clock, 'monotonic' | 'sleep'>;
}

/** Builds the dependencies of the repair steps from a rack's LINSTOR and node agents. */
export const repairDeps = ({ cluster: { kube }, options, ports: { clock } }: OpenRack): RepairDeps => ({
  clock,
  agent: nodeAgentClient(options.rackFile.spec, kube, clock),
  satellite: (node, signal) => kube((client) => findSatellitePod(client, node, signal)),
  send: (request, signal) => kube((client) => sendToLinstor(client, request, signal)),
  read: (signal) => requireStorageReading(options.rackFile.spec.name, kube, signal),
});
