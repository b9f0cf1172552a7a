import { networkInterfaces } from 'node:os';
import type { Network, NetworkInterface } from '../../../core/ports.ts';
import { hasCarrier, readDefaultRoutes, readInterfaceFacts, readInterfaceNames } from './interface-facts.ts';

/** The host's network. The socket modules are loaded on first use. */
export const nodeNetwork: Network = {
  interfaces,
  openUdp: async (options) => (await import('../sockets/udp/open-udp.ts')).openUdp(options),
  serveHttp: async (at, answer) => (await import('../sockets/http/serve-http.ts')).serveHttp(at, answer),
};

function interfaces(): NetworkInterface[] {
  const defaultRoutes = readDefaultRoutes();
  // Node omits interfaces that are down, have no carrier or have no address.
  const running = networkInterfaces();
  return [...new Set([...Object.keys(running), ...readInterfaceNames()])].map((name) => ({
    name,
    ...(running[name] === undefined && !hasCarrier(name) && { isDown: true }),
    ...readInterfaceFacts(name),
    hasDefaultRoute: defaultRoutes.has(name),
    ipv4: (running[name] ?? [])
      .filter(({ family }) => family === 'IPv4')
      .map(({ address, cidr }) => ({ address, prefixLength: Number(cidr?.split('/')[1] ?? 32) })),
  }));
}
