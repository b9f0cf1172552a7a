import { z } from 'zod';
import type { Files } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';

const recordShape = z.object({
  /** Absolute path of the rack file. */
  rackFile: z.string(),
  /** Paths that were accepted before, such as other checkouts. */
  earlierRackFiles: z.array(z.string()).default([]),
  api: z.string(),
  /** The VIP, the endpoint and the machines' addresses. */
  addresses: z.array(z.string()),
  /** MAC addresses and UUIDs. */
  hardware: z.array(z.string()),
});

/** Which cluster a state directory belongs to, as of the last rack file that was used with it. */
export type ClusterRecord = z.output<typeof recordShape>;

export const clusterRecordPath = (stateDirectory: string): string => `${stateDirectory}/cluster.json`;

const maxEarlierRackFiles = 8;

const rackFilesOf = (record: ClusterRecord | undefined): readonly string[] =>
  record === undefined ? [] : [record.rackFile, ...record.earlierRackFiles];

export const clusterRecordOf = (
  { network: { vip, endpoint }, machines }: Pick<RackSpec, 'network' | 'machines'>,
  rackFile: string,
  previous: ClusterRecord | undefined,
): ClusterRecord => ({
  rackFile,
  earlierRackFiles: rackFilesOf(previous)
    .filter((path) => path !== rackFile)
    .slice(0, maxEarlierRackFiles),
  api: endpoint ?? vip ?? '',
  addresses: [vip ?? [], endpoint ?? [], machines.map(({ address }) => address)].flat(),
  hardware: machines.flatMap(({ mac, uuid }) => [mac ?? [], uuid?.toLowerCase() ?? []].flat()),
});

export async function readClusterRecord(
  stateDirectory: string,
  files: Pick<Files, 'readText'>,
): Promise<ClusterRecord | undefined> {
  try {
    return recordShape.parse(JSON.parse((await files.readText(clusterRecordPath(stateDirectory))) ?? ''));
  } catch {
    return undefined;
  }
}

/**
 * Sites often use the same addresses, a checkout can switch between sites, and machines move between racks. So no one
 * match is enough: a machine must match, and either an address or the path of the rack file.
 */
export function isSameCluster(
  known: ClusterRecord,
  now: ClusterRecord,
  {
    wasMoved,
    replacesMachines,
  }: {
    /** The recorded rack file no longer exists. */
    readonly wasMoved: boolean;
    readonly replacesMachines: boolean;
  },
): boolean {
  const overlap = (key: 'addresses' | 'hardware') => !new Set(known[key]).isDisjointFrom(new Set(now[key]));
  const isKnownPath = rackFilesOf(known).includes(now.rackFile);
  if (overlap('hardware')) return overlap('addresses') || isKnownPath;
  // Classes can select every machine, so that the rack file names none.
  if (known.hardware.length === 0 || now.hardware.length === 0)
    return overlap('addresses') && (isKnownPath || wasMoved);
  return replacesMachines && overlap('addresses') && isKnownPath;
}
