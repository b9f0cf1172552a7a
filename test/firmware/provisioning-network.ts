import { runCommand } from './run-command.ts';
import { RunningProgram } from './running-program.ts';

/** Where the boot server listens. */
export const serverAddress = '10.98.0.1';
const dhcpServerAddress = '10.98.0.2';

/** DHCP server configurations, by the boot options that the network's own server sends. */
export const lans = {
  silent: { words: 'sends no boot options', options: [] },
  'option-60': {
    words: 'sends option 60 `PXEClient` and no boot file',
    options: ['--dhcp-option-force=60,PXEClient'],
  },
  stale: {
    words: 'sends stale options 66 and 67',
    options: ['--dhcp-option-force=66,10.98.0.66', '--dhcp-option-force=67,stale.efi'],
  },
  none: { words: 'is Rackwright itself', options: [] },
} as const;

export type Lan = keyof typeof lans;

/** The fixed address that the DHCP server assigns to every machine, so that runs are comparable. */
export const machineAddress = '10.98.0.50';
/** The address that firmware gets when Rackwright assigns it. */
export const ownAddress = '10.98.0.60';

/**
 * An isolated provisioning network. One namespace has a bridge with the boot server's address and a tap for one
 * machine; a second, attached to that bridge, runs dnsmasq as the LAN's DHCP server.
 */
export class ProvisioningNetwork {
  readonly #boot: string;
  readonly #dhcp: string;
  readonly #namespaces: string[] = [];
  readonly #programs: RunningProgram[] = [];

  constructor(name: string) {
    this.#boot = `${name}-boot`;
    this.#dhcp = `${name}-dhcp`;
  }

  async open(): Promise<void> {
    for (const namespace of [this.#boot, this.#dhcp]) {
      await runCommand('ip', ['netns', 'add', namespace]);
      this.#namespaces.push(namespace);
    }
    await this.#ip(this.#boot, [
      'link set lo up',
      'link add br0 type bridge',
      `address add ${serverAddress}/24 dev br0`,
      'link set br0 up',
      'tuntap add dev tap0 mode tap',
      'link set tap0 master br0 up',
      `link add lan0 type veth peer name eth0 netns ${this.#dhcp}`,
      'link set lan0 master br0 up',
    ]);
    await this.#ip(this.#dhcp, [`address add ${dhcpServerAddress}/24 dev eth0`, 'link set eth0 up']);
  }

  /** Starts a program in the bridge's namespace. `close` stops it. */
  start(program: string, args: readonly string[]): RunningProgram {
    return this.#start(this.#boot, program, args);
  }

  async startDhcpServer(lan: Lan): Promise<void> {
    if (lan === 'none') return;
    const dnsmasq = this.#start(this.#dhcp, 'dnsmasq', [
      ...[
        '--keep-in-foreground',
        '--conf-file=/dev/null',
        '--user=root',
        '--group=root',
        '--pid-file=',
        '--log-facility=-',
      ],
      ...['--port=0', '--interface=eth0', '--bind-interfaces', '--no-ping', '--dhcp-authoritative', '--leasefile-ro'],
      `--dhcp-range=${machineAddress},${machineAddress},255.255.255.0,1h`,
      ...lans[lan].options,
    ]);
    await dnsmasq.until('dnsmasq serves', (printed) => printed.includes('DHCP, IP range') || undefined);
  }

  /** Stops every program, then deletes the namespaces. */
  async close(): Promise<void> {
    await Promise.all(this.#programs.map((program) => program.stop()));
    for (const namespace of this.#namespaces.splice(0)) await runCommand('ip', ['netns', 'delete', namespace]);
  }

  /** The kernel kills the program if the test process dies. */
  #start(namespace: string, program: string, args: readonly string[]): RunningProgram {
    const inside = ['ip', 'netns', 'exec', namespace, program, ...args];
    const running = new RunningProgram('setpriv', ['--pdeathsig', 'KILL', ...inside]);
    this.#programs.push(running);
    return running;
  }

  async #ip(namespace: string, commands: readonly string[]): Promise<void> {
    for (const command of commands) await runCommand('ip', ['-n', namespace, ...command.split(' ')]);
  }
}
