import { Fault } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import { seconds } from '../../../core/values/millis.ts';
import {
  openTalosReader,
  probeTalosMode,
  type TalosKeys,
  type TalosPool,
  type TalosReader,
} from '../../../talos/index.ts';

/** Inspects the machine at an address. */
export interface ReadTalos {
  (address: string, signal: AbortSignal): Promise<TalosObservation>;
  /** Closes all connections. The next read opens a new one. */
  close(): void;
}

/** Connections use memory. Above this number, none is kept to running cluster members, which are rarely read. */
const maxConnections = 128;

/**
 * Inspects machines that are in maintenance mode or configured for this cluster. Facts that are constant within a boot
 * are read once per boot. Connections are reused, because three TLS handshakes cost more than the read itself. If one
 * fails, the machine may have changed mode, so it reconnects immediately.
 */
export function readTalos(
  secrets: { keys(): Promise<TalosKeys | undefined> },
  { pool, open = openTalosReader }: { readonly pool?: TalosPool; readonly open?: typeof openTalosReader } = {},
): ReadTalos {
  const last = new Map<string, TalosObservation>();
  /** Addresses that were unreachable or in maintenance mode when last read. */
  const notConfigured = new Set<string>();
  const connections = new Map<string, TalosReader>();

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
    const isLikelyConfigured = !notConfigured.has(address);
    notConfigured.add(address);
    const reading = await open(
      { address, ...(keys === undefined ? {} : { keys }) },
      { signal, pool, isLikelyConfigured },
    );
    try {
      const observation = await reading.read(last.get(address), { signal });
      if (observation.mode === 'configured') notConfigured.delete(address);
      const isSettled = observation.mode === 'configured' && observation.stage === 'running';
      if (connections.has(address) || (isSettled && connections.size >= maxConnections)) reading.close();
      else connections.set(address, reading);
      return observation;
    } catch (thrown) {
      reading.close();
      throw thrown;
    }
  };

  const read = async (address: string, signal: AbortSignal) => {
    const observation = (await readCached(address, signal)) ?? (await connectAndRead(address, signal));
    last.set(address, observation);
    return observation;
  };
  return Object.assign(read, {
    close() {
      for (const [address, reading] of connections) drop(address, reading);
    },
  });
}

/** Probes whether any Talos API responds at an address. Rejects after a short timeout. */
export const probeTalosApi = (address: string, signal: AbortSignal): Promise<unknown> =>
  probeTalosMode({ address }, { signal, deadline: seconds(2) });
