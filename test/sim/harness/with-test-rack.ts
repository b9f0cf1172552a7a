import type { MachineFault, RackScenario } from '../../../simulator/scenario.ts';
import { startInstalledTestRack } from './start-installed-test-rack.ts';
import { startTestRack, type TestRack } from './start-test-rack.ts';

const speed = 20;

export type TestRackOptions = Omit<Parameters<typeof startTestRack>[0], 'number' | 'speed'> & {
  readonly speed?: number;
  /** Starts from an installed cluster; see `startInstalledTestRack`. */
  readonly isInstalled?: true;
};

/** Runs a test against a simulated rack, and always closes the rack. `number` is as for `startTestRack`. */
export async function withTestRack(
  number: number,
  options: TestRackOptions,
  body: (testRack: TestRack) => Promise<void>,
): Promise<void> {
  const testRack = await (options.isInstalled ? startInstalledTestRack : startTestRack)({ number, speed, ...options });
  try {
    await body(testRack);
  } finally {
    await testRack.close();
  }
}

/** Overrides properties of one machine in a scenario. */
export const withMachine =
  (name: string, change: Partial<RackScenario['machines'][number]>) =>
  (scenario: RackScenario): RackScenario => ({
    ...scenario,
    machines: scenario.machines.map((machine) => (machine.name === name ? { ...machine, ...change } : machine)),
  });

export const withFault = (name: string, fault: MachineFault) => withMachine(name, { faults: [fault] });

/** The number of times that a disk of the machine was wiped. */
export const wipesOf = (testRack: TestRack, name: string) =>
  [...(testRack.rack.statistics().machines.get(name)?.wipes.values() ?? [])].reduce((sum, count) => sum + count, 0);

export const allWipes = (testRack: TestRack) =>
  [...testRack.rack.statistics().machines.keys()].reduce((sum, name) => sum + wipesOf(testRack, name), 0);
