import type { StampedEvent } from '../../core/event.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import type { World } from '../session/world.ts';
import type { SelectedRack } from './select-rack.ts';

const pollInterval: Millis = seconds(10);
/** The first frame is drawn before the Kubernetes client is loaded. */
const startDelay: Millis = seconds(1);

async function openShared(rackFile: string, state: string | undefined, world: World) {
  const { loadRack } = await import('../session/rack/load-rack.ts');
  const { sharedStoreOf } = await import('../session/rack/shared-store.ts');
  const place = await loadRack(rackFile, state === undefined ? {} : { state }, world);
  return { store: sharedStoreOf(place, world), stateDirectory: place.stateDirectory };
}

/** Yields the events of each run of another computer, until the signal aborts. `onActive` reports if one is going on. */
export async function* followRemoteRuns(
  { rackFile, state }: SelectedRack,
  world: World,
  onActive: (isActive: boolean) => void,
  signal: AbortSignal,
  open: typeof openShared = openShared,
): AsyncGenerator<StampedEvent> {
  if (rackFile === undefined) return;
  await world.clock.sleep(startDelay, signal);
  const { findRemoteEvents } = await import('../session/printing/remote-events.ts');
  let opened: Awaited<ReturnType<typeof open>> | undefined;
  let shown: string | undefined;
  while (!signal.aborted) {
    // The other pages report an invalid rack file or an unreachable cluster.
    opened ??= await open(rackFile, state, world).catch(() => undefined);
    const remote =
      opened && (await findRemoteEvents(opened.store, opened.stateDirectory, world).catch(() => undefined));
    if (remote !== undefined && remote.id !== shown) {
      shown = remote.id;
      onActive(remote.isActive);
      yield* remote.follow(signal);
      onActive(false);
    }
    await world.clock.sleep(pollInterval, signal);
  }
}
