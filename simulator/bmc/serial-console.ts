import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { bmcAddressOf, type MachineScenario, type RackScenario } from '../scenario.ts';

/**
 * Returns a writer for a machine's serial console. Output goes to a file named after the BMC address, which the
 * `ipmitool` stand-in in this folder reads. Without a BMC it is discarded.
 */
export function serialConsole({ bmc }: RackScenario, machine: MachineScenario): (line: string) => void {
  if (bmc === undefined) return () => undefined;
  const path = join(bmc.consoles, bmcAddressOf(machine));
  const write = (text: string) => appendFileSync(path, text);
  write('');
  return (line) => write(`${line}\r\n`);
}
