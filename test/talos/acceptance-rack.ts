import { existsSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import type { RunningProgram } from '../firmware/running-program.ts';
import { diskOf, powerOn } from './power-on.ts';
import { type RackChanges, renderRackFile } from './rack-file.ts';
import { RackNetwork, type Result } from './rack-network.ts';
import type { Settings } from './settings.ts';
import { controlPlane, foreignMachine, type Machine, rackName, worker } from './topology.ts';

/** The virtual rack with the programs that an operator has: the built command, talosctl and kubectl. */
export class AcceptanceRack {
  readonly #settings: Settings;
  readonly #network: RackNetwork;
  readonly #running = new Map<Machine, RunningProgram>();
  #sidecar: RunningProgram | undefined;

  constructor(settings: Settings) {
    this.#settings = settings;
    this.#network = new RackNetwork(settings.directory);
  }

  async open(): Promise<void> {
    const { directory, registry, sidecar } = this.#settings;
    await mkdir(directory, { recursive: true });
    await this.#network.open([controlPlane, worker, foreignMachine], registry);
    if (sidecar !== undefined) this.#startSidecar(sidecar);
  }

  close(): Promise<void> {
    return this.#network.close();
  }

  hasDisk(machine: Machine): boolean {
    return existsSync(diskOf(this.#settings.directory, machine));
  }

  async powerOn(machine: Machine): Promise<void> {
    if (this.#running.has(machine)) return;
    this.#running.set(machine, await powerOn(this.#network, this.#settings, machine));
  }

  async powerOff(machine: Machine): Promise<void> {
    await this.#running.get(machine)?.stop();
    this.#running.delete(machine);
  }

  disconnect(): Promise<void> {
    return this.#network.disconnect();
  }

  /** Powers the machines off, and deletes their disks and the state of the cluster. */
  async erase(): Promise<void> {
    const { directory, sidecar } = this.#settings;
    for (const machine of [controlPlane, worker]) {
      await this.powerOff(machine);
      await rm(diskOf(directory, machine), { force: true });
    }
    for (const name of ['.local', `${rackName}.kubeconfig`, `${rackName}.talosconfig`])
      await rm(join(directory, name), { recursive: true, force: true });
    await this.#sidecar?.stop();
    if (sidecar !== undefined) this.#startSidecar(sidecar);
  }

  writeRackFile(changes: RackChanges = {}): Promise<void> {
    return writeFile(join(this.#settings.directory, 'rack.yaml'), renderRackFile(this.#settings, changes));
  }

  rackwright(...args: readonly string[]): Promise<Result> {
    return this.#run([process.execPath, resolve('dist/bin/rackwright.js'), ...args]);
  }

  /** Runs the boot server of the rack file, with its own state. */
  serve(): RunningProgram {
    const home = join(this.#settings.directory, 'serve');
    const command = [
      process.execPath,
      resolve('dist/bin/rackwright.js'),
      'serve',
      join(this.#settings.directory, 'rack.yaml'),
    ];
    return this.#network.start('serve', ['env', '-i', `PATH=${process.env['PATH']}`, `HOME=${home}`, ...command]);
  }

  /** Returns the output, and throws when the call fails. */
  talosctl({ address }: Machine, ...args: readonly string[]): Promise<string> {
    return this.output(['talosctl', ...args, '--endpoints', address, '--nodes', address]);
  }

  /** Returns the output, and throws when the call fails. */
  kubectl(...args: readonly string[]): Promise<string> {
    return this.output(['kubectl', '--request-timeout=60s', ...args]);
  }

  #startSidecar(command: string): void {
    this.#sidecar = this.#network.start('sidecar', ['sh', '-c', `exec ${command}`]);
  }

  /** Returns the output, and throws when the call fails. */
  async output(command: readonly string[]): Promise<string> {
    const { exitCode, stdout, stderr } = await this.#run(command);
    if (exitCode !== 0) throw new Error(`${command.join(' ')}: exit code ${exitCode}: ${stderr}`);
    return stdout.trim();
  }

  /** Only two of the user's variables are passed on, so that no program finds a real cluster's credentials. */
  #run(command: readonly string[]): Promise<Result> {
    const { directory } = this.#settings;
    return this.#network.run(command, {
      PATH: process.env['PATH'],
      RACKWRIGHT_TIMEOUT: process.env['RACKWRIGHT_TIMEOUT'],
      HOME: directory,
      TALOSCONFIG: join(directory, `${rackName}.talosconfig`),
      KUBECONFIG: join(directory, `${rackName}.kubeconfig`),
    });
  }
}
