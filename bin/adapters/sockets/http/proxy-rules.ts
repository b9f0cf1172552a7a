import { BlockList, isIP } from 'node:net';

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Returns the proxy for a URL from `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` (or their lower-case forms), by the rules
 * that kubectl and talosctl follow: loopback is never proxied, and `NO_PROXY` takes domains, addresses and CIDR ranges.
 */
export function proxyFor(url: URL, env: Environment): string | undefined {
  const read = (name: string) => [env[name], env[name.toLowerCase()]].find((value) => value?.trim())?.trim();
  const proxy = read(url.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY');
  if (proxy === undefined) return undefined;
  const exempt = ['localhost', '127.0.0.0/8', '::1', ...(read('NO_PROXY') ?? '').toLowerCase().split(/[\s,]+/)];
  if (exempt.some((entry) => entry !== '' && matches(entry, url))) return undefined;
  return proxy.includes('://') ? proxy : `http://${proxy}`;
}

function matches(entry: string, { hostname, port, protocol }: URL): boolean {
  if (entry === '*') return true;
  const host = hostname.replace(/^\[|\]$/g, '');
  const [, network = entry, prefix] = /^(.+)\/(\d+)$/.exec(entry) ?? [];
  if (isIP(network) !== 0) return isInRange(host, network, prefix);
  const [, name = entry, onlyPort] = /^\[?(.+?)\]?:(\d+)$/.exec(entry) ?? [];
  if (onlyPort !== undefined && onlyPort !== (port || (protocol === 'https:' ? '443' : '80'))) return false;
  const domain = name.replace(/^\*(?=\.)/, '');
  return domain.startsWith('.') ? host.endsWith(domain) : host === domain || host.endsWith(`.${domain}`);
}

function isInRange(host: string, network: string, prefix: string | undefined): boolean {
  const [family, bits] = isIP(network) === 4 ? (['ipv4', 32] as const) : (['ipv6', 128] as const);
  if (isIP(host) !== isIP(network) || Number(prefix ?? bits) > bits) return false;
  const range = new BlockList();
  range.addSubnet(network, Number(prefix ?? bits), family);
  return range.check(host, family);
}
