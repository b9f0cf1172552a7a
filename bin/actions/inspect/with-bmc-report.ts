import { faultFrom } from '../../../core/fault.ts';
import type { MachineReport } from '../../../core/machines/machine-report.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import type { CollectFlags } from '../../session/rack/rack-flags.ts';
import type { World } from '../../session/world.ts';

/** Adds the firmware versions and hardware health from the machine's BMC, if it has one, or why they are unknown. */
export async function withBmcReport(
  machine: MachineReport,
  rackPath: string,
  flags: CollectFlags,
  world: World,
): Promise<MachineReport> {
  const place = await loadRack(rackPath, flags, world);
  const { spec } = place.rackFile;
  const entry = spec.machines.find(({ name }) => name === machine.name);
  if (entry?.bmc === undefined) return machine;
  const unknown = (why: string) => ({ ...machine, unknown: [...machine.unknown, { fact: 'bmc', why }] });
  if (flags.cached) return unknown('the BMC is not queried with --cached');
  try {
    // Loaded late, because it brings the decryption of the BMC's login.
    const { rackPower } = await import('../../../rack/power/rack-power.ts');
    const power = await rackPower({ ...place, spec }, world)(
      { ...entry, power: undefined },
      entry.uuid ?? machine.uuid,
    );
    const bmc = await power?.describe?.(new AbortController().signal);
    return bmc === undefined ? unknown('no login is stored; run rackwright power login') : { ...machine, bmc };
  } catch (thrown) {
    const fault = faultFrom(thrown);
    if (fault.kind === 'bug') throw fault;
    return unknown(fault.message);
  }
}
