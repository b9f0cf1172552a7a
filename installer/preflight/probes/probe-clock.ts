import { faultFrom } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { Clock, Network } from '../../../core/ports.ts';
import { connectTalos, pinTalos, type TalosClient } from '../../../talos/index.ts';
import type { ClockReading, MachineProbes } from './probes.ts';
import { encodeSntpAnswer } from './sntp-message.ts';

export interface ClockProbe {
  readonly clock: Pick<Clock, 'now'>;
  readonly network: Pick<Network, 'openUdp'>;
  /** This computer's address on the machine's network, if it has one. */
  readonly address: string | undefined;
}

const samples = 5;

/**
 * Reads a machine's clock and round-trip time through the Talos API. Talos reports the time in maintenance mode from
 * v1.13. Never rejects.
 */
export async function probeClock(
  { address, fingerprint = '' }: TalosObservation,
  ports: ClockProbe,
  signal: AbortSignal,
): Promise<Required<Pick<MachineProbes, 'clock'>> & Pick<MachineProbes, 'roundTrip'>> {
  try {
    const client = connectTalos({ address, pinned: await pinTalos({ address }, fingerprint, { signal }) });
    try {
      const roundTrip = await minRoundTrip(client, ports, signal);
      return { roundTrip, clock: await readClock(client, ports, signal) };
    } finally {
      client.close();
    }
  } catch (thrown) {
    return { clock: { kind: 'unknown', why: faultFrom(thrown).message } };
  }
}

/** Returns the lowest round-trip time in milliseconds. Slower samples include unrelated delays. */
async function minRoundTrip(client: TalosClient, { clock }: ClockProbe, signal: AbortSignal): Promise<number> {
  let quickest = Infinity;
  for (let count = 0; count < samples; count += 1) {
    const before = clock.now().getTime();
    await client.version({ signal });
    quickest = Math.min(quickest, clock.now().getTime() - before);
  }
  return quickest;
}

/**
 * Reads a machine's clock. Talos reports it only together with an NTP server's time, and fails without one. If the
 * machine reaches no server, it is pointed at a temporary one on this computer.
 */
export async function readClock(
  client: Pick<TalosClient, 'time'>,
  ports: ClockProbe,
  signal: AbortSignal,
): Promise<ClockReading> {
  try {
    const { server, ahead, ...reading } = await measureOffset(client, undefined, ports, signal);
    return { ...reading, itsServer: { name: server, ahead } };
  } catch (thrown) {
    const { message: why } = faultFrom(thrown);
    const localServer = await openTimeServer(ports).catch(() => undefined);
    if (localServer === undefined) return { kind: 'unknown', why };
    try {
      const { kind, aheadOfUs, roundTrip } = await measureOffset(client, localServer.name, ports, signal);
      return { kind, aheadOfUs, roundTrip, itsServer: { why } };
    } catch {
      return { kind: 'unknown', why };
    } finally {
      await localServer.close();
    }
  }
}

/**
 * Takes one sample of the clock offset. The machine queries the NTP server before it responds, so the response may be
 * late; a single sample avoids loading that server.
 */
async function measureOffset(
  client: Pick<TalosClient, 'time'>,
  other: string | undefined,
  { clock }: ClockProbe,
  signal: AbortSignal,
) {
  const before = clock.now().getTime();
  const { server, ahead, local } = await client.time(other, { signal });
  const after = clock.now().getTime();
  return {
    kind: 'measured' as const,
    aheadOfUs: local - (before + after) / 2,
    roundTrip: after - before,
    server,
    ahead,
  };
}

/** Serves this computer's time over SNTP until it is closed. */
async function openTimeServer({ clock, network, address }: ClockProbe) {
  if (address === undefined) return undefined;
  const socket = await network.openUdp({
    address,
    port: 0,
    onMessage(bytes, from) {
      const answer = encodeSntpAnswer(bytes, clock.now().getTime());
      if (answer !== undefined) socket.send(answer, from);
    },
  });
  return { name: `${address}:${socket.local.port}`, close: () => socket.close() };
}
