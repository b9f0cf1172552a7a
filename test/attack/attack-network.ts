import { runCommand } from '../firmware/run-command.ts';

/** The addresses of the test network, for the boot server, the rack and the attacker. */
export const attackLayout = {
  /** The rack number that `startTestRack` requires, and the ports derived from it. */
  number: 211,
  ports: { dhcp: 20_211, tftp: 22_211, http: 23_211 },

  subnet: '10.77.0.0/22',
  server: '10.77.2.1',
  machines: '10.77.0.0/23',
  strangers: '10.77.3.0/24',
};

type Host = 'server' | 'rack' | 'stranger';

/**
 * One Ethernet segment made of three network namespaces: the computer that runs Rackwright, a simulated rack and an
 * attacker. The rack and the attacker each answer at every address of their own range.
 */
export class AttackNetwork {
  static #count = 0;
  readonly #name = `a-${process.pid}-${(AttackNetwork.#count += 1)}`;
  readonly #hosts: Host[] = [];

  /**
   * `mac` is the MAC address of the machine under test. The address conflict checks of an install see it behind every
   * address of the rack.
   */
  static async open(mac: string): Promise<AttackNetwork> {
    const network = new AttackNetwork();
    try {
      await network.#open(mac);
      return network;
    } catch (thrown) {
      await network.close();
      throw thrown;
    }
  }

  /** The command prefix that runs a program on a host. The kernel kills the program if the test is killed. */
  at(host: Host): readonly [string, ...string[]] {
    return ['setpriv', '--pdeathsig', 'KILL', 'ip', 'netns', 'exec', this.#nameOf(host)];
  }

  async close(): Promise<void> {
    for (const host of this.#hosts.splice(0)) await runCommand('ip', ['netns', 'delete', this.#nameOf(host)]);
  }

  async #open(mac: string): Promise<void> {
    for (const host of ['server', 'rack', 'stranger'] as const) {
      await runCommand('ip', ['netns', 'add', this.#nameOf(host)]);
      this.#hosts.push(host);
      await this.#ip(host, 'link set lo up');
    }
    await this.#ip('rack', `link add br0 address ${mac} type bridge`);
    for (const host of ['server', 'stranger'] as const) {
      await this.#ip('rack', `link add ${host} type veth peer name eth1 netns ${this.#nameOf(host)}`);
      await this.#ip('rack', `link set ${host} master br0 up`);
      await this.#ip(host, 'link set eth1 up');
    }
    await this.#ip('rack', 'link set br0 up');
    await this.#ip('server', `address add ${attackLayout.server}/22 dev eth1`);
    await this.#ip('rack', 'address add 10.77.0.1/22 dev br0');
    await this.#ip('rack', `route add local ${attackLayout.machines} dev lo`);
    // One kernel serves all addresses of the rack. Without this they would share the limit of one ICMP error per
    // second, and the MTU probe depends on those errors.
    const unlimited = 'echo 0 > /proc/sys/net/ipv4/icmp_ratemask';
    await runCommand('ip', ['netns', 'exec', this.#nameOf('rack'), 'sh', '-c', unlimited]);
    await this.#ip('stranger', 'address add 10.77.3.1/22 dev eth1');
    await this.#ip('stranger', `route add local ${attackLayout.strangers} dev lo`);
  }

  #ip = (host: Host, command: string) => runCommand('ip', ['-n', this.#nameOf(host), ...command.split(' ')]);
  #nameOf = (host: Host) => `${this.#name}-${host}`;
}
