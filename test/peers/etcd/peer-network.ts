import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';

/** Another than that of the members, so that no port is taken here which one of them is about to take. */
const address = '127.104.0.6';

/** The wires between members of etcd. Clients do not use them: who is cut off runs on, and answers us. */
export class PeerNetwork {
  readonly #servers: Server[] = [];
  readonly #names = new Map<string, string>();
  readonly #wires = new Map<Socket, { readonly from: string; readonly to: string }>();
  #apart: readonly string[] = [];

  /** The URL at which the others reach a member. */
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

  /** From now on these hear each other and nobody else. */
  split(apart: readonly string[]): void {
    this.#apart = apart;
    for (const [caller, wire] of this.#wires) if (this.#isCut(wire)) caller.destroy();
  }

  close(): void {
    for (const server of this.#servers) server.close();
    for (const caller of this.#wires.keys()) caller.destroy();
  }

  /** Raft names its sender. A connection that began with a probe does not, and may carry Raft later. */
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
