import { basename } from 'node:path';
import { type EtcdBackup, listBucketBackups, rackBucket, verifyBackups } from '../../../agent/index.ts';
import { type ExitCode, Fault, type FaultView, faultFrom, viewOf } from '../../../core/fault.ts';
import { readIdentities } from '../../../rack/index.ts';
import { printable, renderFault } from '../../../ui/index.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { backupFolderOf } from '../../session/paths/backup-folder.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { memberNames } from '../../session/printing/member-names.ts';
import { plainStyleOf } from '../../session/printing/print-lines.ts';
import { type Listing, printListing } from '../../session/printing/print-listing.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { type LoadedRack, loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

export interface BackupListFlags {
  readonly state?: string;
  readonly from?: string;
  readonly output: ListOutput;
}

/** Lists and verifies every local backup of the rack. Backups in the bucket are listed by name only. */
export const listBackups = (rackPath: string, flags: BackupListFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const place = await loadRack(rackPath, flags, world);
    const folder = backupFolderOf(place, flags.from, world);
    const of = { rack: place.rackFile.spec.name, folder };
    const backups = await verifyBackups(of, await readIdentities(place.identityPath, world.files), world);
    const copies = flags.from === undefined ? await listBucketCopies(place, world) : [];
    const faults = backups.flatMap(({ content }) => (content instanceof Fault ? [content] : []));
    if (copies instanceof Fault) faults.push(copies);
    if (backups.length === 0) world.err.write(`No backups of ${of.rack} found in ${folder}.\n`);
    await printListing(listingOf(backups, copies instanceof Fault ? [] : copies), flags.output, world);
    for (const fault of faults)
      for (const line of renderFault(viewOf(fault))) world.err.write(`${printable(line, plainStyleOf(world))}\n`);
    return backups.length > 0 && faults.length === 0 ? 0 : 2;
  });

/** Lists the backups in the bucket. A fault is returned, not thrown, so that local backups are still listed. */
async function listBucketCopies(place: LoadedRack, world: World) {
  const { spec } = place.rackFile;
  const interrupt = new AbortController();
  const removeHandler = world.onInterrupt(() => interrupt.abort());
  try {
    const clusterId = spec.backups?.bucket && (await secretsAt(place, world).read())?.clusterId;
    const bucket = await rackBucket({ ...place, spec, clusterId }, world);
    return bucket === undefined ? [] : await listBucketBackups(spec.name, bucket, interrupt.signal);
  } catch (thrown) {
    const fault = faultFrom(thrown);
    if (fault.kind === 'bug') throw fault;
    return fault;
  } finally {
    removeHandler();
  }
}

interface ListedBackup extends Partial<Omit<EtcdBackup, 'path' | 'from'>> {
  readonly path: string;
  /** ISO 8601, in UTC. */
  readonly takenAt: string;
  /** Whether the backup passed verification. Absent for a backup that is only in the bucket and was not read. */
  readonly isWhole?: boolean;
  /** Location of the backup in the bucket. */
  readonly copy?: string;
  readonly fault?: FaultView;
}

function listingOf(
  backups: Awaited<ReturnType<typeof verifyBackups>>,
  copies: Awaited<ReturnType<typeof listBucketBackups>>,
): Listing<ListedBackup> {
  const here = new Set(backups.map(({ path }) => basename(path)));
  const items = backups.map(({ path, takenAt, content }): ListedBackup => {
    const copy = copies.find(({ name }) => name === basename(path))?.path;
    const isIntact = !(content instanceof Fault);
    return {
      ...{ path, takenAt, isWhole: isIntact, ...(copy === undefined ? {} : { copy }) },
      ...(content instanceof Fault ? { fault: viewOf(content) } : content),
    };
  });
  const elsewhere = copies
    .filter(({ name }) => !here.has(name))
    .map(({ path, takenAt }) => ({ path, takenAt, copy: path }));
  return {
    kind: 'BackupList',
    items: [...items, ...elsewhere].toSorted((one, other) => (one.takenAt < other.takenAt ? 1 : -1)),
    nameOf: ({ path }) => `backup/${basename(path)}`,
    columns: [
      { head: 'TAKEN AT', cell: ({ takenAt }) => takenAt },
      { head: 'REVISION', cell: ({ revision = '' }) => String(revision) },
      { head: 'KEYS', cell: ({ keys = '' }) => String(keys) },
      { head: 'MEMBERS', cell: ({ members = [] }) => memberNames(members) },
      { head: 'HASH', cell: hashStatus },
      { head: 'TOTAL KEYS', cell: ({ totalKeys = '' }) => String(totalKeys), isWide: true },
      { head: 'FILE', cell: ({ path }) => path, isWide: true },
      { head: 'BUCKET COPY', cell: ({ copy = '' }) => copy, isWide: true },
    ],
  };
}

/** A backup that cannot be decrypted may still be intact: it could be encrypted to another identity. */
function hashStatus({ isWhole: isIntact, fault }: ListedBackup): string {
  if (isIntact === true) return 'valid';
  return fault?.code === 'cluster/etcd-snapshot-damaged' ? 'MISMATCH' : 'not verified';
}
