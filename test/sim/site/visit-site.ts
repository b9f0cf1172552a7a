import type { MachineFault, RackScenario } from '../../../simulator/scenario.ts';
import { type Site, startSite } from './start-site.ts';

const speed = 20;

export type SiteWish = Omit<Parameters<typeof startSite>[0], 'number' | 'speed'> & { readonly speed?: number };

/** Runs a test against a simulated rack, and always closes the rack. `number` is as for `startSite`. */
export async function visitSite(number: number, wish: SiteWish, visit: (site: Site) => Promise<void>): Promise<void> {
  const site = await startSite({ number, speed, ...wish });
  try {
    await visit(site);
  } finally {
    await site.close();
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
export const wipesOf = (site: Site, name: string) =>
  [...(site.rack.statistics().machines.get(name)?.wipes.values() ?? [])].reduce((sum, count) => sum + count, 0);

export const allWipes = (site: Site) =>
  [...site.rack.statistics().machines.keys()].reduce((sum, name) => sum + wipesOf(site, name), 0);
