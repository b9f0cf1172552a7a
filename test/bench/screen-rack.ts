import { appendFile, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { lockDirectory } from '../../bin/adapters/files/lock-directory.ts';
import { nodeFiles } from '../../bin/adapters/files/node-files.ts';
import { stateDirectoryOf } from '../../bin/session/paths/state-paths.ts';
import { eventLogPath } from '../../bin/session/record-events.ts';
import type { Event } from '../../core/event.ts';
import { inMaintenance } from '../../core/machines/in-maintenance.fixture.ts';
import { type Machine, machineIdOf } from '../../core/machines/machine.ts';
import { inventoryPath, openInventory } from '../../rack/index.ts';
import { largeRack } from '../../simulator/large-rack.ts';
import type { MachineScenario } from '../../simulator/scenario.ts';

const steps = ['install', 'join'] as const;

/** The state files of a rack with a run in progress in this process. No machines are simulated. */
export class ScreenRack {
  readonly #log: string;
  readonly #names: readonly string[];
  #told = 0;

  private constructor(log: string, names: readonly string[]) {
    this.#log = log;
    this.#names = names;
  }

  /** Writes the rack file into the folder, and the state directory for a user whose home is that folder. */
  static async write(folder: string, machines: number): Promise<ScreenRack> {
    const ports = { address: '127.0.0.1', dhcpPort: 20_107, proxyDhcpPort: 21_107, tftpPort: 22_107 };
    const { scenario, rackFile } = largeRack({
      ...{ machines, speed: 1, bootServer: ports, httpPort: 23_107 },
      ...{ ukiPath: 'talos.efi', fluxManifestPath: 'flux-install.yaml' },
    });
    await writeFile(join(folder, 'rack.yaml'), stringify(rackFile));
    const state = stateDirectoryOf('large', { HOME: folder });
    await mkdir(state, { recursive: true, mode: 0o700 });
    await lockDirectory(state);
    const inventory = await openInventory(inventoryPath(state), nodeFiles);
    for (const machine of scenario.machines) inventory.note(seen(machine));
    await inventory.flush();
    const rack = new ScreenRack(
      eventLogPath(state),
      scenario.machines.map(({ name }) => name),
    );
    await rack.#tell(rack.#beginning());
    // Start every step, so that the run's state stops growing.
    await rack.goOn(steps.length * machines);
    return rack;
  }

  /** Appends `count` events, each for a different machine. */
  async goOn(count: number): Promise<void> {
    await this.#tell(Array.from({ length: count }, () => this.#next()));
  }

  #beginning(): Event[] {
    const machines = this.#names.map((name) => ({ name, role: 'worker' }));
    const planned = this.#names.flatMap((machine) =>
      steps.map((step) => ({ id: `${step}/${machine}`, title: `The ${step} of Talos`, machine, after: [] })),
    );
    return [
      { type: 'run.started', command: 'rackwright up rack.yaml', rack: 'large', machines },
      { type: 'plan.proposed', plan: { rack: 'large', digest: '', machines: [], steps: planned } },
    ];
  }

  #next(): Event {
    const at = this.#told++;
    const machine = this.#names[(at * 7) % this.#names.length] ?? '';
    const step = steps[Math.floor(at / this.#names.length) % steps.length] ?? 'install';
    const about = { step: `${step}/${machine}`, title: `The ${step} of Talos`, machine };
    if (at % 5 === 0) return { type: 'machine.observed', machine, address: '127.0.0.1', stage: 'installing' };
    if (at % 5 === 1) return { type: 'step.started', ...about };
    if (at % 5 === 2) return { type: 'step.done', ...about, alreadyDone: false };
    return { type: 'step.waiting', ...about, reason: `the installer has written ${at % 100} % of its disk` };
  }

  async #tell(events: readonly Event[]): Promise<void> {
    const at = new Date().toISOString();
    await appendFile(this.#log, events.map((event) => `${JSON.stringify({ at, ...event })}\n`).join(''));
  }
}

function seen({ mac, uuid, leasedAddress: address, disks, link: name }: MachineScenario): Machine {
  const links = [{ name, mac, isUp: true, isPhysical: true }];
  const talos = {
    ...{ address, ...inMaintenance, links, uuid },
    disks: disks.map((disk) => ({ ...disk, readOnly: false, signatures: [] })),
  };
  const now = Date.now();
  const own = { id: machineIdOf(mac), macs: [mac], address, uuid };
  return { ...own, talos, lastReading: { at: now, observation: talos }, firstSeen: now, lastSeen: now };
}
