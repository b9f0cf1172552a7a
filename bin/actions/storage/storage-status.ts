import { readStorageReport, type SecondSample, type StorageLine } from '../../../agent/index.ts';
import { type ExitCode, Fault, viewOf } from '../../../core/fault.ts';
import { type Millis, renderDuration, seconds } from '../../../core/values/millis.ts';
import { temporaryKubeconfig } from '../../../rack/access/temporary-kubeconfig.ts';
import { accessFilesOf, clusterAccess } from '../../../rack/index.ts';
import { renderBytes } from '../../../ui/index.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { type Listing, printListing } from '../../session/printing/print-listing.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadCluster } from '../../session/rack/load-cluster.ts';
import type { World } from '../../session/world.ts';

export interface StorageFlags {
  readonly output: ListOutput;
  readonly state?: string;
  readonly over?: Millis;
}

export const storageStatus = (
  path: string,
  { output, over, ...place }: StorageFlags,
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const listing = await listStorage(path, world, place, { clock: world.clock, over }).catch(asFailure);
    await printListing(listing, output, world);
    return listing.items.some(hasStorageProblem) ? 2 : 0;
  });

/** A cluster without LINSTOR is not invalid input to a command that only reads. */
function asFailure(thrown: unknown): never {
  if (!(thrown instanceof Fault) || thrown.code !== 'agent/no-linstor') throw thrown;
  throw new Fault({ ...viewOf(thrown), kind: thrown.kind, exitCode: 1 });
}

export const hasStorageProblem = ({ troubles }: StorageLine): boolean => troubles.length > 0;

export async function listStorage(
  path: string,
  world: World,
  flags: Pick<StorageFlags, 'state'> = {},
  second?: SecondSample,
): Promise<Listing<StorageLine>> {
  const place = await loadCluster(path, flags, world);
  const { spec } = place.rackFile;
  const accessFiles = accessFilesOf(spec, place.directory);
  const secrets = secretsAt(place, world);
  const fallback = temporaryKubeconfig(spec, secrets, world);
  const { kube } = clusterAccess({ spec, secrets, accessFiles, files: world.files, fallback });
  const items = await readStorageReport(spec.name, kube, second);
  const columns = [
    { head: 'KIND', cell: ({ kind }: StorageLine) => kind },
    { head: 'NAME', cell: ({ name }: StorageLine) => name },
    { head: 'NODE', cell: ({ node }: StorageLine) => node },
    { head: 'STATE', cell: (line: StorageLine) => stateOf(line) + formatRate(line) },
    { head: 'PEERS', cell: ({ sees }: StorageLine) => formatPeerStates(sees) },
    { head: 'SEEN BY PEERS', cell: ({ seenAs }: StorageLine) => formatPeerStates(seenAs) },
    { head: 'PROBLEM', cell: ({ troubles }: StorageLine) => troubles[0] ?? '' },
  ];
  const nameOf = ({ kind, name, node }: StorageLine) => `${kind}/${name}${kind === 'node' ? '' : `@${node}`}`;
  return { kind: 'StorageList', items, nameOf, columns };
}

const stateOf = ({ state, freeBytes, totalBytes }: StorageLine): string =>
  freeBytes === undefined || totalBytes === undefined
    ? state
    : `${renderBytes(freeBytes)} of ${renderBytes(totalBytes)} free`;

function formatRate({ kind, bytesPerSecond, secondsLeft }: StorageLine): string {
  if (bytesPerSecond === undefined) return '';
  if (secondsLeft === undefined) return kind === 'pool' ? ', not growing' : ', stalled';
  return `, ${renderBytes(bytesPerSecond)}/s, ${kind === 'pool' ? 'full' : 'done'} in ${formatTimeLeft(secondsLeft)}`;
}

function formatTimeLeft(secondsLeft: number): string {
  const hours = Math.floor(secondsLeft / 3600);
  if (hours < 2) return renderDuration(seconds(secondsLeft));
  return hours < 48 ? `${hours} hours` : `${Math.floor(hours / 24)} days`;
}

const formatPeerStates = (words: Readonly<Record<string, string>> = {}): string =>
  Object.entries(words)
    .map(([node, word]) => `${node} ${word}`)
    .join(', ');
