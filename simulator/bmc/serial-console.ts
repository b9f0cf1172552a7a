import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { bmcAddressOf, type MachineScenario, type RackScenario } from '../scenario.ts';

/**
 * Takes what a machine writes on its serial console. Its management controller keeps that in a file of its address, which the `ipmitool`
 * beside this file shows; without a controller nobody reads it.
 */
export function serialConsole({ bmc }: RackScenario, machine: MachineScenario): (line: string) => void {
  if (bmc === undefined) return () => undefined;
  const path = join(bmc.consoles, bmcAddressOf(machine));
  const write = (text: string) => appendFileSync(path, text);
  write('');
  return (line) => write(`${line}\r\n`);
}
