import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import type { Server } from 'node:net';
import { join } from 'node:path';
import { runCommand } from '../firmware/run-command.ts';
import { RunningProgram } from '../firmware/running-program.ts';
import { createRelay } from './relay.ts';
import { bridge, gateway, type Machine } from './topology.ts';

export interface Result {
  /** Null when a signal ended the program. */
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export const tapOf = ({ name }: Machine): string => `tap-${name}`;

/** A network namespace with one bridge and no route out. Only the registry is relayed into it, over a Unix socket. */
export class RackNetwork {
  readonly #namespace = `rackwright-talos-${process.pid}`;
  readonly #directory: string;
  readonly #programs: RunningProgram[] = [];
  readonly #closing = new AbortController();
  #relay: Server | undefined;
  #gateway: RunningProgram | undefined;

  /** Programs run in `directory` and write their logs there. */
  constructor(directory: string) {
    this.#directory = directory;
  }

  async open(machines: readonly Machine[], registry: URL): Promise<void> {
    await runCommand('ip', ['netns', 'add', this.#namespace]);
    const commands = [
      'link set lo up',
      `link add ${bridge} address 52:54:00:99:00:01 type bridge`,
      `address add ${gateway}/24 dev ${bridge}`,
      `link set ${bridge} up`,
      // A bridge has no carrier until one of its ports has.
      'link add carrier0 type veth peer name carrier1',
      `link set carrier0 master ${bridge} up`,
      'link set carrier1 up',
      ...machines
        .map(tapOf)
        .flatMap((tap) => [`tuntap add dev ${tap} mode tap`, `link set ${tap} master ${bridge} up`]),
    ];
    for (const command of commands) await runCommand('ip', ['-n', this.#namespace, ...command.split(' ')]);
    const socket = join(this.#directory, 'registry.sock');
    await rm(socket, { force: true });
    this.#relay = createRelay({ host: registry.hostname, port: Number(registry.port || 80) }).listen(socket);
    await once(this.#relay, 'listening');
    this.#gateway = this.start('gateway', [process.execPath, join(import.meta.dirname, 'gateway-program.ts'), socket]);
  }

  /** Stops the registry's relay and the time server. */
  async disconnect(): Promise<void> {
    await this.#gateway?.stop();
  }

  /** Starts a program that ends with the network at the latest. Its output is appended to `NAME.log`. */
  start(name: string, command: readonly string[]): RunningProgram {
    const logged = ['sh', '-c', 'exec "$@" >>"$0" 2>&1', join(this.#directory, `${name}.log`), ...command];
    const program = new RunningProgram('setpriv', this.#inside(logged));
    this.#programs.push(program);
    return program;
  }

  /** Runs a program to its end, and appends the command, its output and its exit code to `commands.log`. */
  run(command: readonly string[], env: NodeJS.ProcessEnv): Promise<Result> {
    const log = (text: string): void => appendFileSync(join(this.#directory, 'commands.log'), text);
    log(`$ ${command.join(' ')}\n`);
    return new Promise((resolve) => {
      const options = { cwd: this.#directory, env, signal: this.#closing.signal, maxBuffer: 2 ** 26 };
      const child = execFile('setpriv', this.#inside(command), options, (_, stdout, stderr) => {
        log(`[exit ${child.exitCode}]\n`);
        resolve({ exitCode: child.exitCode, stdout, stderr });
      });
      child.stdout?.on('data', log);
      child.stderr?.on('data', log);
    });
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await Promise.all(this.#programs.map((program) => program.stop()));
    this.#relay?.close();
    await runCommand('ip', ['netns', 'delete', this.#namespace]);
  }

  /** Arguments for setpriv, with which the kernel ends the program if the test is killed. */
  #inside(command: readonly string[]): string[] {
    return ['--pdeathsig', 'KILL', 'ip', 'netns', 'exec', this.#namespace, ...command];
  }
}
