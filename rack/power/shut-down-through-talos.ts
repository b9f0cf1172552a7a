import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { OpenRack } from '../run/open-rack.ts';

/** Returns the `shutDown` of `powerOffStep` for a cluster member. Like an ACPI shutdown, it does not drain the node. */
export const shutDownThroughTalos =
  ({ talos }: Pick<OpenRack['cluster'], 'talos'>, entry: MachineSpec) =>
  async (signal: AbortSignal): Promise<void> => {
    await talos(entry, (client) => client.shutdown({ withoutDrain: true }, { signal }));
  };
