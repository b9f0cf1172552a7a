import { faultFrom } from '../../../core/fault.ts';
import type { Clock, Endpoint, Network } from '../../../core/ports.ts';
import { seconds } from '../../../core/values/millis.ts';
import { serveTime } from '../serve/serve-time.ts';
import { Replica, type ReplicaOptions, type ReplicaPorts } from './replica.ts';

const syncInterval = seconds(10);

/** Runs the registry of a control plane, and optionally its time server, until the signal aborts. */
export async function runReplica(
  options: ReplicaOptions & { readonly at: Endpoint; readonly servesTime: boolean },
  ports: ReplicaPorts & { readonly network: Network; readonly clock: Clock },
  signal: AbortSignal,
): Promise<void> {
  const { at, servesTime, log } = options;
  const report = (thrown: unknown): undefined => {
    log(faultFrom(thrown).message);
  };
  const replica = new Replica(options, ports);
  await replica.open();
  const listener = await ports.network.serveHttp(at, async (request) => replica.answer(request));
  // Pulls matter more than time, so a port that another time server holds is only reported.
  const time = servesTime ? await serveTime(at.address, ports).catch(report) : undefined;
  log(`Listening on ${at.address}:${listener.local.port}`);
  while (!signal.aborted) {
    await replica.sync(signal).catch(report);
    await ports.clock.sleep(syncInterval, signal);
  }
  await Promise.all([listener.close(), time?.close()]);
}
