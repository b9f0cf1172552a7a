import { defineFault } from '../../../core/fault.ts';
import type { MachineReport } from '../../../core/machines/machine-report.ts';
import { parseMac } from '../../../core/values/mac-address.ts';
import { isSameUuid } from '../../../core/values/smbios-uuid.ts';

const machineUnknown = defineFault<{ wanted: string; known: readonly string[] }>('installer/machine-not-known', {
  kind: 'operator',
  exitCode: 4,
  title: ({ wanted }) => `No known machine matches ${wanted}`,
  state: () => 'Nothing was changed.',
  remedy: ({ known }) =>
    known.length === 0
      ? 'No machine has been discovered yet. Boot it, or look for it with --address or --scan.'
      : `Known machines: ${known.join(', ')}. Look for others with --address or --scan.`,
});

const machineAmbiguous = defineFault<{ wanted: string; fitting: readonly string[] }>('installer/machine-ambiguous', {
  kind: 'operator',
  exitCode: 4,
  title: ({ wanted, fitting }) => `${wanted} matches several machines: ${fitting.join(', ')}`,
  state: () => 'Nothing was changed.',
  remedy: () => 'Identify the machine by a unique MAC address.',
});

/** Finds the machine with this name, MAC address, UUID or IP address. Throws a fault unless exactly one matches. */
export function selectMachine(machines: readonly MachineReport[], wanted: string): MachineReport {
  const mac = parseMac(wanted);
  const text = wanted.toLowerCase();
  const fitting = machines.filter(
    ({ name, identity, uuid, macs, address }) =>
      name === wanted ||
      [identity, address].some((one) => one === text) ||
      (uuid !== undefined && isSameUuid(uuid, text)) ||
      (mac !== undefined && macs.includes(mac)),
  );
  const [machine] = fitting;
  const nameOf = ({ name, identity }: MachineReport) => name ?? identity;
  if (machine === undefined) throw machineUnknown({ wanted, known: machines.slice(0, 20).map(nameOf) });
  if (fitting.length > 1) throw machineAmbiguous({ wanted, fitting: fitting.map(({ macs }) => macs.join(' ')) });
  return machine;
}
