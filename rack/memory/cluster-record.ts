import { z } from 'zod';
import type { Files } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';

const recordShape = z.object({
  /** Absolute path of the rack file. */
  rackFile: z.string(),
  api: z.string(),
  /** The VIP, the endpoint and the machines' addresses. */
  addresses: z.array(z.string()),
  /** MAC addresses and UUIDs. */
  hardware: z.array(z.string()),
});

/** Which cluster a state directory belongs to, as of the last rack file that was used with it. */
export type ClusterRecord = z.output<typeof recordShape>;

export const clusterRecordPath = (stateDirectory: string): string => `${stateDirectory}/cluster.json`;

export const clusterRecordOf = (
  { network: { vip, endpoint }, machines }: Pick<RackSpec, 'network' | 'machines'>,
  rackFile: string,
): ClusterRecord => ({
  rackFile,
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
 * Two of three must match: an address, a machine, and the path of the rack file. Sites often use the same addresses,
 * and machines move between racks, while one rack file can outlive all its addresses or all its machines.
 */
export function isSameCluster(known: ClusterRecord, now: ClusterRecord): boolean {
  const overlap = (key: 'addresses' | 'hardware') => !new Set(known[key]).isDisjointFrom(new Set(now[key]));
  // Classes can select every machine, so that the rack file names none.
  if (known.hardware.length === 0 || now.hardware.length === 0) return overlap('addresses');
  return [overlap('addresses'), overlap('hardware'), known.rackFile === now.rackFile].filter(Boolean).length >= 2;
}
