import { networkInterfaces } from 'node:os';
import type { Network, NetworkInterface } from '../../../core/ports.ts';
import { readDefaultRoutes, readInterfaceFacts } from './interface-facts.ts';

/** The host's network. The socket modules are loaded on first use. */
export const nodeNetwork: Network = {
  interfaces,
  openUdp: async (options) => (await import('../sockets/udp/open-udp.ts')).openUdp(options),
  serveHttp: async (at, answer) => (await import('../sockets/http/serve-http.ts')).serveHttp(at, answer),
};

function interfaces(): NetworkInterface[] {
  const defaultRoutes = readDefaultRoutes();
  return Object.entries(networkInterfaces()).map(([name, addresses = []]) => ({
    name,
    ...readInterfaceFacts(name),
    hasDefaultRoute: defaultRoutes.has(name),
    ipv4: addresses
      .filter(({ family }) => family === 'IPv4')
      .map(({ address, cidr }) => ({ address, prefixLength: Number(cidr?.split('/')[1] ?? 32) })),
  }));
}
