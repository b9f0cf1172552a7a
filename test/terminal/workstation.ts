import { chown, copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setUp } from '../../packaging/set-up.ts';
import { runCommand } from '../firmware/run-command.ts';
import { RunningProgram } from '../firmware/running-program.ts';
import { Terminal } from './terminal.ts';

/** The address of the boot server, in a subnet of realistic size. */
const bootAddress = '127.77.0.2';

/** A user's folder and terminals, in a separate network namespace in which every port is free. */
export class Workstation {
  readonly directory: string;
  readonly #namespace: string;
  readonly #opened: { stop(): Promise<void> }[] = [];
  #hasRack = false;

  private constructor(directory: string, namespace: string) {
    this.directory = directory;
    this.#namespace = namespace;
  }

  /** `owner` is the uid that owns the folder. */
  static async open(name: string, owner = 0): Promise<Workstation> {
    const workstation = new Workstation(
      await mkdtemp(join(tmpdir(), `rackwright-${name}-`)),
      `t-${process.pid}-${name}`,
    );
    await runCommand('ip', ['netns', 'add', workstation.#namespace]);
    await workstation.#ip('link set lo up');
    // Tests the installed command, not the checkout.
    await setUp({ prefix: workstation.directory, build: 'terminal' });
    await writeFile(join(workstation.directory, 'metal-amd64-uki.efi'), Buffer.alloc(400_000, 'UKI'));
    await copyFile(resolve('simulator/flux-install.yaml'), join(workstation.directory, 'flux-install.yaml'));
    await chown(workstation.directory, owner, owner);
    return workstation;
  }

  /** Powers on two simulated machines, which network-boot from the well-known ports. */
  async powerOn(speed: number, disks = 1): Promise<void> {
    // The rack network's address must be the first on the interface, as on a dedicated NIC.
    await this.#ip('address delete 127.0.0.1/8 dev lo');
    await this.#ip(`address add ${bootAddress}/22 dev lo`);
    await this.#ip('address add 127.0.0.1/8 dev lo');
    const program = resolve('dist/test/terminal/rack-program.js');
    const rack = new RunningProgram('setpriv', [
      ...['--pdeathsig', 'KILL', ...this.#inside()],
      ...[process.execPath, program, bootAddress, String(speed), String(disks)],
    ]);
    this.#opened.push(rack);
    this.#hasRack = true;
    await rack.until('the rack', (printed) => printed.includes('the rack is on') || undefined);
  }

  async terminal(name: string, variables: readonly string[] = []): Promise<Terminal> {
    const path = `${join(this.directory, 'bin')}:${process.env['PATH'] ?? ''}`;
    const env = [
      'env',
      '-i',
      `HOME=${this.directory}`,
      `PATH=${path}`,
      'LANG=C.UTF-8',
      'PS1=$ ',
      'TERM=xterm-256color',
      // Unlike the demo's, this rack runs in real time and is slow on a busy computer.
      ...(this.#hasRack ? ['RACKWRIGHT_TIMEOUT=1m'] : []),
      ...variables,
    ];
    const terminal = await Terminal.open({ directory: this.directory, name, inside: [...this.#inside(), ...env] });
    this.#opened.unshift(terminal);
    return terminal;
  }

  async close(): Promise<void> {
    for (const one of this.#opened) await one.stop();
    await runCommand('ip', ['netns', 'delete', this.#namespace]);
    await rm(this.directory, { recursive: true, force: true });
  }

  #ip = (command: string) => runCommand('ip', ['-n', this.#namespace, ...command.split(' ')]);
  #inside = () => ['ip', 'netns', 'exec', this.#namespace];
}
