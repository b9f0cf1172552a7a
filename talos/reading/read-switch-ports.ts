import { Fault } from '../../core/fault.ts';
import type { TalosObservation } from '../../core/machines/machine.ts';
import { resourceKinds as kinds } from '../client/resources/resource-kinds.ts';
import { listPresent } from '../client/resources/typed-resources.ts';
import type { TalosClient } from '../client/talos-client.ts';
import type { CallOptions } from '../wire/call-deadline.ts';
import { connectionFaultCodes } from './read-hardware.ts';

type Inventory = Pick<TalosObservation, 'hardware' | 'image' | 'unknown'>;

const fact = 'neighbours';
const lldpUnsupported = 'Talos before 1.15 does not report LLDP neighbors';

/** Turns a fault into a reason, unless the connection failed. LLDP data is not needed to install or upgrade. */
function failureReason(thrown: unknown): string {
  if (!(thrown instanceof Fault) || connectionFaultCodes.has(thrown.code)) throw thrown;
  return thrown.message;
}

/** Adds LLDP neighbors to an inventory. Never cached: switches advertise every 30 s, and cables get moved. */
export async function withSwitchPorts(
  inventory: Inventory,
  { client, version }: { readonly client: Pick<TalosClient, 'cosiList'>; readonly version: string },
  options: CallOptions,
): Promise<Inventory> {
  const unknown = (inventory.unknown ?? []).filter((one) => one.fact !== fact);
  const links = /^v1\.1[0-4]\./.test(version)
    ? lldpUnsupported
    : ((await listPresent(client, kinds.lldpNeighbors, options).catch(failureReason)) ?? lldpUnsupported);
  if (typeof links === 'string') {
    const { switchPorts: _old, ...hardware } = inventory.hardware ?? {};
    return {
      ...inventory,
      hardware,
      unknown: [...unknown, { fact, why: links }].toSorted((a, b) => (a.fact < b.fact ? -1 : 1)),
    };
  }
  const switchPorts = links.flatMap(({ id: link, spec }) =>
    spec.neighbors.map(({ chassisID = '', systemName = chassisID, portID = '' }) => ({
      link,
      switch: systemName,
      port: portID,
    })),
  );
  return { ...inventory, unknown, hardware: { ...inventory.hardware, switchPorts } };
}
