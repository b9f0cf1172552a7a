import { selectorClasses } from '../../../rack/file/classes/selector-classes.ts';
import { accessFilesOf } from '../../../rack/index.ts';
import { secretsAt } from '../paths/secrets-at.ts';
import type { World } from '../world.ts';
import { type LoadedRack, loadRack } from './load-rack.ts';

/**
 * Like `loadRack`, for a command that contacts the cluster. Machines that classes selected are read from the cluster if
 * the journal does not know them.
 */
export async function loadCluster(
  path: string,
  flags: Parameters<typeof loadRack>[1],
  world: World,
): Promise<LoadedRack> {
  const place = await loadRack(path, flags, world);
  const { rackFile, directory, stateDirectory } = place;
  if (selectorClasses(rackFile.spec).every(({ open }) => open <= 0)) return place;
  const { findClassMachines } = await import('../../../rack/run/find-class-machines.ts');
  const accessFiles = accessFilesOf(rackFile.spec, directory);
  const search = { spec: rackFile.spec, secrets: secretsAt(place, world), accessFiles, stateDirectory };
  const spec = await findClassMachines(search, world);
  return spec === undefined ? place : { ...place, rackFile: { ...rackFile, spec }, wereClassesRead: true };
}
