import type { Clock, HostClock, Network, Random } from '../../../core/ports.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { parseIpv4 } from '../../../core/values/ipv4.ts';
import { probeDns } from './probe-dns.ts';
import type { LocalClock } from './probes.ts';
import { queryUdp } from './query-udp.ts';
import { decodeSntpAnswer, encodeSntpQuery } from './sntp-message.ts';

export interface LocalClockProbe {
  readonly network: Pick<Network, 'openUdp'>;
  readonly clock: Pick<Clock, 'now' | 'sleep'>;
  readonly random: Random;
  readonly host: HostClock;
  /** Default: 123. */
  readonly port?: number;
}

/**
 * Measures this computer's clock against the rack file's NTP servers, which the machines will use, and reads the
 * operating system's synchronization status. Never rejects.
 */
export async function probeLocalClock(
  { network: { timeServers, nameservers } }: Pick<RackSpec, 'network'>,
  probe: LocalClockProbe,
  signal: AbortSignal,
): Promise<LocalClock> {
  const [isSynchronized, ...readings] = await Promise.all([
    probe.host.isClockSynchronized().catch(() => undefined),
    ...timeServers.map(async (server) => {
      const address = await addressOf(server, nameservers, probe, signal);
      const reading = address === undefined ? undefined : await queryTime(address, probe, signal);
      return reading === undefined ? { server } : { server, ...reading };
    }),
  ]);
  return { ...(isSynchronized === undefined ? {} : { isSynchronized }), servers: readings };
}

async function addressOf(
  server: string,
  nameservers: readonly string[],
  probe: LocalClockProbe,
  signal: AbortSignal,
): Promise<string | undefined> {
  if (parseIpv4(server) !== undefined) return server;
  for (const nameserver of nameservers) {
    const { network, clock, random } = probe;
    const answer = await probeDns(nameserver, server, { network, clock, random }, signal);
    if (answer.kind === 'resolved') return answer.address;
  }
  return undefined;
}

/**
 * Measures the offset and round-trip time in milliseconds. Returns `undefined` if the server is unreachable or
 * unsynchronized.
 */
async function queryTime(
  address: string,
  { clock, random, port = 123, network }: LocalClockProbe,
  signal: AbortSignal,
): Promise<{ readonly aheadOfServer: number; readonly roundTrip: number } | undefined> {
  // Use a new cookie for each attempt, because a late response to an earlier one would give a wrong offset.
  let cookie: Uint8Array = new Uint8Array();
  let sentAt = 0;
  const encode = () => {
    cookie = random.bytes(8);
    sentAt = clock.now().getTime();
    return encodeSntpQuery(cookie);
  };
  const decode = (bytes: Uint8Array) => {
    const answer = decodeSntpAnswer(bytes);
    if (answer === undefined || !Buffer.from(answer.cookie).equals(cookie)) return undefined;
    const at = clock.now().getTime();
    const behind = (answer.receivedAt - sentAt + (answer.sentAt - at)) / 2;
    return { aheadOfServer: -behind, roundTrip: at - sentAt - (answer.sentAt - answer.receivedAt) };
  };
  return queryUdp({ to: { address, port }, encode, decode }, { network, clock }, signal);
}
