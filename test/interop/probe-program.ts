/**
 * Prints the result of a preflight probe: `arp INTERFACE ADDRESS [MAC …]`, `dns SERVER NAME`, `packets INTERFACE
 * ADDRESS SIZE` or `time SERVER NAMESERVER`. It reads RACKWRIGHT_TIMEOUT as the command does.
 */

import { nodeFiles } from '../../bin/adapters/files/node-files.ts';
import { nodeClock } from '../../bin/adapters/host/node-clock.ts';
import { nodeNetwork } from '../../bin/adapters/host/node-network.ts';
import { nodeRandom } from '../../bin/adapters/host/node-random.ts';
import { knockUdp } from '../../bin/adapters/sockets/udp/probe-udp.ts';
import { timeoutFromEnvironment } from '../../bin/session/timeout-option.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { parseMac } from '../../core/values/mac-address.ts';
import { setRequestTimeout } from '../../core/values/timeout-scale.ts';
import { findAddressHolder } from '../../installer/preflight/probes/find-address-holder.ts';
import { probeDns } from '../../installer/preflight/probes/probe-dns.ts';
import { probeLocalClock } from '../../installer/preflight/probes/probe-local-clock.ts';
import { probeMtu } from '../../installer/preflight/probes/probe-mtu.ts';

setRequestTimeout(timeoutFromEnvironment(process.env));
const [kind = '', first = '', second = '', ...more] = process.argv.slice(2);
const ports = { network: nodeNetwork, files: nodeFiles, clock: nodeClock, random: nodeRandom };
const { signal } = new AbortController();
const probes: Readonly<Record<string, () => Promise<unknown>>> = {
  arp: () => {
    const expected = more.flatMap((text) => parseMac(text) ?? []);
    return findAddressHolder(second, { ...ports, knockUdp, interfaceName: first, expected }, signal);
  },
  dns: () => probeDns(first, second, ports, signal),
  packets: () => {
    const link = nodeNetwork.interfaces().find(({ name }) => name === first);
    return probeMtu(second, { wantedBytes: Number(more[0]), knockUdp, link }, signal);
  },
  time: () => {
    const host = { isClockSynchronized: async () => undefined };
    const network = { timeServers: [first], nameservers: [second] };
    return probeLocalClock({ network } as unknown as Pick<RackSpec, 'network'>, { ...ports, host }, signal);
  },
};
process.stdout.write(JSON.stringify(await probes[kind]?.()));
