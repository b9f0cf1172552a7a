import { isDeepStrictEqual } from 'node:util';
import { agentApiVersion, rackwrightNamespace } from '../../../cluster/catalog/cluster-agent/names.ts';
import type { RackState } from '../../../core/rack-state.ts';
import type { StatusLine } from '../../../core/status-line.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';

const kind = 'RackMachine';

/** Returns a function that brings the RackMachines up to date. It writes only those whose status has changed. */
export function machineResources(
  kube: UseKube,
  signal: AbortSignal,
): (state: RackState, lines: readonly StatusLine[]) => Promise<void> {
  let stored: Map<string, unknown> | undefined;
  return ({ nodes }, lines) =>
    kube(async (client) => {
      stored ??= new Map(
        (await client.list(agentApiVersion, kind, rackwrightNamespace, signal)).map((one) => [
          one.metadata.name,
          one['status'],
        ]),
      );
      const drifted = new Set(lines.flatMap((line) => (line.kind === 'machine-differs' ? (line.machines ?? []) : [])));
      for (const { name, role, talosVersion, ...node } of nodes) {
        const values = {
          role,
          talosVersion,
          reachable: node.isReachable,
          ready: node.isReady,
          cordoned: node.isCordoned,
          locked: node.isLocked,
          upgradeFailed: node.hasFailedUpgrade,
          drifted: drifted.has(name),
        };
        const status = Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined));
        if (isDeepStrictEqual(stored.get(name), status)) continue;
        const metadata = { name, namespace: rackwrightNamespace };
        await client.apply({ apiVersion: agentApiVersion, kind, metadata, status }, signal);
        stored.set(name, status);
      }
      for (const name of new Set(stored.keys()).difference(new Set(nodes.map((node) => node.name)))) {
        await client.delete(agentApiVersion, kind, name, rackwrightNamespace, signal);
        stored.delete(name);
      }
    });
}
