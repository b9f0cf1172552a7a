import pLimit from 'p-limit';
import { Fault } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { Fact } from '../../../core/machines/rack.ts';
import { seconds } from '../../../core/values/millis.ts';
import {
  openTalosReader,
  probeTalosMode,
  type TalosKeys,
  type TalosPool,
  type TalosReader,
} from '../../../talos/index.ts';
import { queryLimit } from '../query-each.ts';

/** Inspects the machine at an address. */
export interface ReadTalos {
  (address: string, signal: AbortSignal): Promise<TalosObservation>;
  /** Closes all connections. The next read opens a new one. */
  close(): void;
}

/** Connections use memory. Above this number, none is kept to running cluster members, which are rarely read. */
const maxConnections = 128;

interface ReadTalosOptions {
  readonly pool?: TalosPool;
  /** The inventory. A cluster member's hardware and image are taken from it if the member has not rebooted since. */
  readonly known?: readonly Fact[];
  readonly open?: typeof openTalosReader;
}

/**
 * Inspects machines that are in maintenance mode or configured for this cluster. Facts that are constant within a boot
 * are read once per boot. Connections are reused, because the TLS handshakes cost as much as the read itself. If one
 * fails, the machine may have changed mode, so it reconnects immediately.
 */
export function readTalos(
  secrets: { keys(): Promise<TalosKeys | undefined> },
  { pool, known = [], open = openTalosReader }: ReadTalosOptions = {},
): ReadTalos {
  const last = new Map<string, TalosObservation>();
  for (const fact of known) {
    const observation = fact.kind === 'known' ? fact.machine.lastReading?.observation : undefined;
    if (observation?.mode === 'configured') last.set(observation.address, observation);
  }
  /** The outcome of each address's latest read. */
  const outcomes = new Map<string, TalosObservation['mode'] | 'failed'>();
  const connections = new Map<string, TalosReader>();
  const limit = pLimit(queryLimit);

  const drop = (address: string, reading: TalosReader) => {
    if (connections.get(address) === reading) connections.delete(address);
    reading.close();
  };
  const readCached = async (address: string, signal: AbortSignal): Promise<TalosObservation | undefined> => {
    const reading = connections.get(address);
    if (reading === undefined) return undefined;
    try {
      return await reading.read(last.get(address), { signal });
    } catch (thrown) {
      drop(address, reading);
      if (!signal.aborted && thrown instanceof Fault && thrown.kind !== 'bug') return undefined;
      throw thrown;
    }
  };
  const connectAndRead = async (address: string, signal: AbortSignal): Promise<TalosObservation> => {
    const keys = await secrets.keys();
    const isLikelyConfigured = (outcomes.get(address) ?? 'configured') === 'configured';
    const reading = await open(
      { address, ...(keys === undefined ? {} : { keys }) },
      { signal, pool, isLikelyConfigured },
    );
    try {
      const observation = await reading.read(last.get(address), { signal });
      const isSettled = observation.mode === 'configured' && observation.stage === 'running';
      if (connections.has(address) || (isSettled && connections.size >= maxConnections)) reading.close();
      else connections.set(address, reading);
      return observation;
    } catch (thrown) {
      reading.close();
      throw thrown;
    }
  };

  const readNow = async (address: string, signal: AbortSignal) => {
    try {
      const observation = (await readCached(address, signal)) ?? (await connectAndRead(address, signal));
      last.set(address, observation);
      outcomes.set(address, observation.mode);
      return observation;
    } catch (thrown) {
      outcomes.set(address, 'failed');
      throw thrown;
    }
  };
  /** Only addresses that responded last time are queued. Any other could hold its slot until it times out. */
  const read = (address: string, signal: AbortSignal) =>
    (outcomes.get(address) ?? 'failed') === 'failed' ? readNow(address, signal) : limit(readNow, address, signal);
  return Object.assign(read, {
    close() {
      for (const [address, reading] of connections) drop(address, reading);
    },
  });
}

/** Probes whether any Talos API responds at an address. Rejects after a short timeout. */
export const probeTalosApi = (address: string, signal: AbortSignal): Promise<unknown> =>
  probeTalosMode({ address }, { signal, deadline: seconds(2) });
