import pLimit from 'p-limit';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { Rack } from '../../../core/machines/rack.ts';
import { registriesOf } from '../../../core/rack-spec/air-gap.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { allTalosOf } from '../../../core/rack-spec/talos-of.ts';
import { parseIpv4 } from '../../../core/values/ipv4.ts';
import type { MacAddress } from '../../../core/values/mac-address.ts';
import { resolveMachine } from '../../../rack/machines/matching/resolve-machines.ts';
import type { RackPorts } from '../../../rack/run/open-rack.ts';
import { installerImage, probeKms } from '../../../talos/index.ts';
import { defaultMtu } from '../link-checks.ts';
import { findAddressHolder, type HolderProbe, shortStaleArpTime } from './find-address-holder.ts';
import { probeBmc } from './probe-bmc.ts';
import { probeClock } from './probe-clock.ts';
import { probeDns } from './probe-dns.ts';
import { firstHostOf, probeImage } from './probe-image.ts';
import { probeLocalClock } from './probe-local-clock.ts';
import { probeMtu } from './probe-mtu.ts';
import type { MachineProbes, Probes, RackProbes } from './probes.ts';

interface ProbeInput {
  readonly spec: RackSpec;
  readonly rack: Rack;
  readonly ports: RackPorts;
  readonly signal: AbortSignal;
}

/** How many machines are probed concurrently. */
const concurrency = 32;

/** Runs the network probes that the preflight checks need beyond what the machines report. Read-only; never rejects. */
export async function probeRack(names: readonly string[], input: ProbeInput): Promise<Probes> {
  const machines = new Map<string, MachineProbes>();
  const roundTrips = new Map<string, number>();
  const probing = pLimit(concurrency).map(names, async (name) => {
    const probes = await probeMachine(name, input);
    machines.set(name, probes);
    if (probes.roundTrip !== undefined) roundTrips.set(name, probes.roundTrip);
  });
  const [rack] = await Promise.all([probeNetwork(input), probing]);
  return { rack: { ...rack, roundTrips }, machines };
}

/** Runs the probes for one machine. Never rejects. */
export async function probeMachine(name: string, { spec, rack, ports, signal }: ProbeInput): Promise<MachineProbes> {
  const entry = spec.machines.find((one) => one.name === name);
  if (entry === undefined) return {};
  const resolution = resolveMachine(entry, spec, rack);
  const machine = resolution.kind === 'found' ? resolution.machine : undefined;
  const talos: TalosObservation | undefined = machine?.talos;
  const interfaceName = spec.network.interface;
  const link = ports.network.interfaces().find((one) => one.name === interfaceName);
  // A packet above the interface's current MTU would say nothing about the path.
  const carrier = talos?.addresses.find(({ cidr }) => cidr.split('/')[0] === talos.address)?.link;
  const takes = talos?.links.find(({ name: port }) => port === carrier)?.mtu ?? defaultMtu;
  const wantedBytes = Math.min(entry.network?.mtu ?? defaultMtu, takes);
  const trying =
    talos === undefined
      ? Promise.resolve(undefined)
      : probeMtu(talos.address, { wantedBytes, knockUdp: ports.knockUdp, link }, signal);
  // A machine rate-limits its ICMP replies, so the two probes must not hit it at the same time.
  const before = talos?.address === entry.address ? trying : undefined;
  const probe = async () => {
    await before;
    return findAddressHolder(entry.address, { ...ports, interfaceName, expected: machine?.macs ?? [] }, signal);
  };
  const [address, packets, clockResult, bmc, kms] = await Promise.all([
    probe(),
    trying,
    talos === undefined ? undefined : probeClock(talos, { ...ports, address: link?.ipv4[0]?.address }, signal),
    entry.bmc === undefined ? undefined : probeBmc(entry.bmc, ports, signal),
    entry.encryption?.kms === undefined ? undefined : probeKms(entry.encryption.kms, signal),
  ]);
  return {
    address,
    ...(packets === undefined ? {} : { packets }),
    ...(bmc === undefined ? {} : { bmc }),
    ...(kms === undefined ? {} : { kms }),
    ...clockResult,
  };
}

async function probeNetwork({ spec, rack, ports, signal }: ProbeInput): Promise<RackProbes> {
  const [{ network }, registries] = [spec, registriesOf(spec)];
  const reference = installerImage(spec);
  const references = [...new Set([reference, ...allTalosOf(spec).slice(1).map(installerImage)])];
  const name = firstHostOf(reference, registries);
  const holderOf = (address: string, expected: readonly MacAddress[], more: Pick<HolderProbe, 'memory'> = {}) =>
    findAddressHolder(address, { ...ports, ...more, interfaceName: network.interface, expected }, signal);
  // A machine that is unreachable or back in maintenance mode may have held the VIP until a moment ago.
  const members = [...rack.machines.values()].filter(({ talos }) => talos?.mode === 'configured');
  const [vip, gateway, ownClock, images, nodeAgent, dns] = await Promise.all([
    network.vip === undefined
      ? undefined
      : holderOf(
          network.vip,
          members.flatMap(({ macs }) => macs),
        ),
    network.gateway === undefined ? undefined : holderOf(network.gateway, [], { memory: shortStaleArpTime }),
    probeLocalClock(spec, ports, signal),
    Promise.all(
      references.map(async (one) => ({
        reference: one,
        answer: await probeImage(one, registries, ports.fetchHttp, signal),
      })),
    ),
    spec.nodeAgent === undefined ? undefined : probeImage(spec.nodeAgent, registries, ports.fetchHttp, signal),
    // A registry that is given by IP address needs no DNS server.
    Promise.all(
      (parseIpv4(name) === undefined ? network.nameservers.filter((one) => parseIpv4(one) !== undefined) : []).map(
        async (server) => [server, await probeDns(server, name, ports, signal)] as const,
      ),
    ),
  ]);
  // The check reports the worst answer.
  const withAnswer = (kind: string) => images.find(({ answer }) => answer.kind === kind);
  const image = withAnswer('missing') ?? withAnswer('not-probed') ?? images[0];
  return {
    ...(vip === undefined ? {} : { vip }),
    ownClock,
    ...(gateway === undefined ? {} : { gateway }),
    ...(image === undefined ? {} : { image }),
    ...(nodeAgent === undefined ? {} : { nodeAgent }),
    dns: { name, answers: new Map(dns) },
  };
}
