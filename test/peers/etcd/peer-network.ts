import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';

/** Differs from the members' address, so that the proxy cannot take a port that a member is about to bind. */
const address = '127.104.0.6';

/**
 * Proxies the peer connections between etcd members. Clients bypass it, so a partitioned member keeps answering them.
 */
export class PeerNetwork {
  readonly #servers: Server[] = [];
  readonly #names = new Map<string, string>();
  readonly #wires = new Map<Socket, { readonly from: string; readonly to: string }>();
  #apart: readonly string[] = [];

  /** Adds a member, and returns the peer URL at which the others reach it. */
  async plug(name: string, listensAt: string): Promise<string> {
    const server = createServer((caller) => {
      caller.on('error', () => undefined);
      caller.once('data', (request: Buffer) => this.#connect(caller, request, name, new URL(listensAt)));
    }).listen(0, address);
    this.#servers.push(server);
    await once(server, 'listening');
    const url = `http://${address}:${(server.address() as AddressInfo).port}`;
    this.#names.set(url, name);
    return url;
  }

  /** Partitions these members from the rest. They can still reach each other. */
  split(partitioned: readonly string[]): void {
    this.#apart = partitioned;
    for (const [caller, wire] of this.#wires) if (this.#isCut(wire)) caller.destroy();
  }

  close(): void {
    for (const server of this.#servers) server.close();
    for (const caller of this.#wires.keys()) caller.destroy();
  }

  /**
   * Raft requests name their sender. A connection that starts with a probe does not, and may carry Raft traffic later.
   */
  #isCut({ from, to }: { readonly from: string; readonly to: string }): boolean {
    return from === '' ? this.#apart.length > 0 : this.#apart.includes(from) !== this.#apart.includes(to);
  }

  #connect(caller: Socket, request: Buffer, to: string, { hostname, port }: URL): void {
    const [, sender = ''] = /^X-PeerURLs: (\S+)/im.exec(request.toString('latin1')) ?? [];
    const wire = { from: this.#names.get(sender) ?? '', to };
    if (this.#isCut(wire)) {
      caller.destroy();
      return;
    }
    const called = connect(Number(port), hostname).on('error', () => caller.destroy());
    this.#wires.set(caller, wire);
    caller.once('close', () => {
      this.#wires.delete(caller);
      called.destroy();
    });
    called.write(request);
    caller.pipe(called).pipe(caller);
  }
}
