import { drillRestore, type LastDrill } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import { plural } from '../../../core/values/plural.ts';
import { readIdentities } from '../../../rack/index.ts';
import { backupFolderOf } from '../../session/paths/backup-folder.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

export interface DrillFlags {
  readonly state?: string;
  readonly from?: string;
}

export const drill = (rackPath: string, flags: DrillFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const place = await loadRack(rackPath, flags, world);
    const { stateDirectory, identityPath } = place;
    const interrupt = new AbortController();
    const removeHandler = world.onInterrupt(() => interrupt.abort());
    try {
      const folder = backupFolderOf(place, flags.from, world);
      const identities = await readIdentities(identityPath, world.files);
      const request = { rack: place.rackFile.spec.name, folder, stateDirectory, identities, signal: interrupt.signal };
      printLines(world, describe(await drillRestore(request, world)));
      return 0;
    } catch (thrown) {
      if (!interrupt.signal.aborted) throw thrown;
      return 130;
    } finally {
      removeHandler();
    }
  });

function describe({ backup, takenAt, revision, by, keys, onlyRead }: LastDrill): readonly string[] {
  const what = `${backup}, taken at ${takenAt}`;
  return onlyRead === undefined
    ? [`Restore test passed: ${by} started from ${what}: revision ${revision}, ${plural(keys ?? 0, 'key')}`]
    : [`Verified ${what}: revision ${revision}`, `The backup was not restored into etcd: ${onlyRead}.`];
}
