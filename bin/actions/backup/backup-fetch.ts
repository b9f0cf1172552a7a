import { backupDirectoryIn, fetchBackup, rackBucket } from '../../../agent/index.ts';
import { defineFault, type ExitCode } from '../../../core/fault.ts';
import { readIdentities } from '../../../rack/index.ts';
import { printable } from '../../../ui/index.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { plainStyleOf, printLines } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

const noBucket = defineFault<{ rack: string }>('bin/no-bucket', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack }) => `No backup bucket is configured for rack ${rack}`,
  state: () => 'Nothing was downloaded.',
  remedy: () => 'Set backups.bucket in the rack file. See docs/backups.md for an example.',
});

/** Downloads the newest backup from the bucket to the folder that a restore reads, and prints its path to stdout. */
export const fetchNewest = (rackPath: string, flags: { readonly state?: string }, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const place = await loadRack(rackPath, flags, world);
    const { spec } = place.rackFile;
    const clusterId = spec.backups?.bucket && (await secretsAt(place, world).read())?.clusterId;
    const bucket = await rackBucket({ ...place, spec, clusterId }, world);
    if (bucket === undefined) throw noBucket({ rack: spec.name });
    const folder = backupDirectoryIn(place.stateDirectory);
    await world.files.makeDirectory(folder, 0o700);
    const identities = await readIdentities(place.identityPath, world.files);
    const interrupt = new AbortController();
    const removeHandler = world.onInterrupt(() => interrupt.abort());
    const onCorrupt = (address: string, { message }: Error) =>
      void world.err.write(`warning: skipped ${printable(`${address}: ${message}`, plainStyleOf(world))}\n`);
    try {
      const { path } = await fetchBackup(
        { rack: spec.name, bucket, folder, identities, signal: interrupt.signal, onCorrupt },
        world,
      );
      printLines(world, [path]);
      return 0;
    } catch (thrown) {
      if (!interrupt.signal.aborted) throw thrown;
      return 130;
    } finally {
      removeHandler();
    }
  });
