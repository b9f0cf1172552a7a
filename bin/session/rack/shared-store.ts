import { accessFilesOf } from '../../../rack/access/access-files.ts';
import { sharedKube } from '../../../rack/shared/shared-kube.ts';
import { activeRuns, listRuns, type SharedRun, sourceOf } from '../../../rack/shared/shared-runs.ts';
import { type StateStore, stateStore } from '../../../rack/shared/state-store.ts';
import { secretsAt } from '../paths/secrets-at.ts';
import type { World } from '../world.ts';
import type { LoadedRack } from './load-rack.ts';

/** Opens the state that a rack shares in its cluster. Nothing is contacted until the store is used. */
export function sharedStoreOf(place: LoadedRack, world: World): StateStore {
  const { spec } = place.rackFile;
  const accessFiles = accessFilesOf(spec, place.directory);
  return stateStore(sharedKube({ spec, secrets: secretsAt(place, world), accessFiles }, world));
}

/** Finds the active run of another computer, or else the last run if it was another computer's. */
export async function findRemoteRun(
  store: StateStore,
  stateDirectory: string,
  world: Pick<World, 'clock' | 'host'>,
): Promise<{ readonly run: SharedRun; readonly isActive: boolean } | undefined> {
  const runs = await listRuns(store);
  const isRemote = ({ source }: SharedRun) => source !== sourceOf(world.host, stateDirectory);
  const active = (await activeRuns(runs, world)).find(isRemote);
  if (active !== undefined) return { run: active, isActive: true };
  const [last] = runs;
  return last !== undefined && isRemote(last) ? { run: last, isActive: false } : undefined;
}
