import type { Files } from '../../core/ports.ts';
import {
  appendControlRequest,
  controlKeyOf,
  type IssuedControlRequest,
  readControlRequests,
} from '../control/control-requests.ts';
import type { StateStore } from './state-store.ts';

/** The control requests in the cluster. */
export interface SharedControl {
  /** The latest request for each key of `controlKeyOf`. */
  readonly requests: Readonly<Record<string, IssuedControlRequest>>;
  /** The id of the run that was last told to stop. */
  readonly abort?: string;
}

const name = 'control';

export const readSharedControl = async (store: StateStore): Promise<SharedControl> =>
  (await store.get<SharedControl>(name)) ?? { requests: {} };

/** The requests in the cluster that supersede the local ones. */
export function newerRequests(local: readonly IssuedControlRequest[], shared: SharedControl): IssuedControlRequest[] {
  const own = latestByKey(local);
  return Object.entries(shared.requests).flatMap(([key, one]) => (one.at > (own.get(key)?.at ?? '') ? [one] : []));
}

/**
 * Exchanges pauses and locks between the state directory and the cluster. The later request wins on both sides, so the
 * local file is a complete fallback while Kubernetes is down. With `readOnly` the cluster is not changed.
 */
export async function syncControl(
  store: StateStore,
  { stateDirectory, readOnly = false }: { readonly stateDirectory: string; readonly readOnly?: boolean },
  files: Pick<Files, 'readText' | 'appendDurably'>,
): Promise<SharedControl> {
  const local = await readControlRequests(stateDirectory, files);
  const stored = await store.update<SharedControl>('control', name, (shared) => {
    const newer = [...latestByKey(local)].filter(([key, { at }]) => at > (shared?.requests[key]?.at ?? ''));
    if (readOnly || newer.length === 0) return undefined;
    return { ...shared, requests: { ...shared?.requests, ...Object.fromEntries(newer) } };
  });
  const shared = stored ?? { requests: {} };
  // Read again: a request that was issued meanwhile must stay the last in the file.
  for (const one of newerRequests(await readControlRequests(stateDirectory, files), shared))
    await appendControlRequest(stateDirectory, one, files);
  return shared;
}

/** Tells a run on any computer to stop at its next safe point. */
export async function abortSharedRun(store: StateStore, run: string): Promise<void> {
  await store.update<SharedControl>('control', name, (shared) => ({ requests: {}, ...shared, abort: run }));
}

const latestByKey = (requests: readonly IssuedControlRequest[]) =>
  new Map(requests.flatMap((one) => (one.order === 'abort' ? [] : [[controlKeyOf(one), one] as const])));
