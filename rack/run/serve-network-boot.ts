import { faultFrom } from '../../core/fault.ts';
import { hasBootImage } from '../../core/rack-spec/keys/boot.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { machineFinder } from '../machines/matching/find-machine.ts';
import type { OpenRack } from './open-rack.ts';

/** Starts the boot server for a machine that has to boot from the network. Faults: those of `serveRack`. */
export async function serveNetworkBoot({
  bootServer,
  options,
}: Pick<OpenRack, 'bootServer' | 'options'>): Promise<void> {
  if (hasBootImage(options.rackFile.spec.boot)) return bootServer.start();
  const reason =
    'The rack file has no boot section: boot new and wiped machines into maintenance mode yourself, for example from an ISO.';
  options.emit({ type: 'plan.doubted', reason });
}

/** Starts it if the machine is neither installed nor running, as after an interrupted reset. */
export async function serveIfAbsent(rack: OpenRack, entry: MachineSpec): Promise<void> {
  const { memory, options, watch } = rack;
  if (memory.installOf(entry.name).isConfirmed) return;
  await machineFinder({ ...options.rackFile, ...watch })(entry, options.stop).catch((thrown: unknown) => {
    if (faultFrom(thrown).kind === 'bug') throw thrown;
    return serveNetworkBoot(rack);
  });
}

/** Starts it before a disk is wiped, after which the machine can boot only from the network. A dry run wipes nothing. */
export async function serveBeforeWipe(rack: OpenRack): Promise<undefined> {
  if (!rack.options.readOnly) await serveNetworkBoot(rack);
}
