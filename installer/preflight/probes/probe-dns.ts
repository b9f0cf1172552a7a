import type { Clock, Network, Random } from '../../../core/ports.ts';
import { type DnsAnswer, decodeDnsAnswer, encodeDnsQuery } from './dns-message.ts';
import type { NameServerAnswer } from './probes.ts';
import { queryUdp } from './query-udp.ts';

export interface DnsProbe {
  readonly network: Pick<Network, 'openUdp'>;
  readonly clock: Pick<Clock, 'sleep'>;
  readonly random: Random;
  /** Default: 53. */
  readonly port?: number;
}

/**
 * Queries a DNS server for a name, and for one that cannot exist (RFC 6761 reserves .invalid). A server that resolves
 * the latter has a wildcard record, which gives every mistyped name an address. Never rejects.
 */
export async function probeDns(
  server: string,
  name: string,
  probe: DnsProbe,
  signal: AbortSignal,
): Promise<NameServerAnswer> {
  const invalidName = `rackwright-${Buffer.from(probe.random.bytes(6)).toString('hex')}.invalid`;
  const [wild, known] = await Promise.all([
    query(server, invalidName, probe, signal),
    query(server, name, probe, signal),
  ]);
  const [address] = wild?.addresses ?? [];
  if (address !== undefined) return { kind: 'wildcard', address };
  if (known === undefined) return { kind: 'silent' };
  return known.addresses[0] === undefined ? { kind: 'unresolved' } : { kind: 'resolved', address: known.addresses[0] };
}

async function query(
  server: string,
  name: string,
  { random, port = 53, ...ports }: DnsProbe,
  signal: AbortSignal,
): Promise<DnsAnswer | undefined> {
  const [high = 0, low = 0] = random.bytes(2);
  const id = high * 256 + low;
  const decode = (bytes: Uint8Array) => {
    const answer = decodeDnsAnswer(bytes);
    return answer?.id === id ? answer : undefined;
  };
  return queryUdp({ to: { address: server, port }, encode: () => encodeDnsQuery(id, name), decode }, ports, signal);
}
