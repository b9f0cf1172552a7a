import type { StampedEvent } from '../../../core/event.ts';
import { followSharedRun } from '../../../rack/shared/follow-run.ts';
import type { StateStore } from '../../../rack/shared/state-store.ts';
import { activeRunPid } from '../rack/lock-rack.ts';
import { findRemoteRun } from '../rack/shared-store.ts';
import { eventLogPath } from '../record-events.ts';
import type { World } from '../world.ts';
import { parseEvents } from './follow-events.ts';

export interface RemoteEvents {
  readonly id: string;
  readonly isActive: boolean;
  follow(signal: AbortSignal): AsyncGenerator<StampedEvent>;
}

/**
 * Finds the run to show instead of the local event log: one that is active on another computer, or that started there
 * after the last local one. Throws the faults of the Kubernetes client.
 */
export async function findRemoteEvents(
  store: StateStore,
  stateDirectory: string,
  world: World,
): Promise<RemoteEvents | undefined> {
  if ((await activeRunPid(stateDirectory, world)) !== undefined) return undefined;
  const found = await findRemoteRun(store, stateDirectory, world);
  if (found === undefined) return undefined;
  const { run, isActive } = found;
  if (!isActive && (await lastLocalStart(stateDirectory, world)) > run.startedAt) return undefined;
  return { id: run.id, isActive, follow: (signal) => followSharedRun(store, run, world, signal) };
}

async function lastLocalStart(stateDirectory: string, { files }: Pick<World, 'files'>): Promise<string> {
  const text = (await files.readText(eventLogPath(stateDirectory))) ?? '';
  const start = text.lastIndexOf('{"type":"run.started"');
  return start < 0 ? '' : (parseEvents(text.slice(start, text.indexOf('\n', start)))[0]?.at ?? '');
}
