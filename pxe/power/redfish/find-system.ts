import { faultFrom } from '../../../core/fault.ts';
import { isIdentifyingUuid, isSameUuid } from '../../../core/values/smbios-uuid.ts';
import { systemAmbiguous } from '../power-faults.ts';
import type { RedfishCalls, RedfishObject } from './redfish-calls.ts';

export interface RedfishSystem {
  readonly path: string;
  readonly content: RedfishObject;
}

/**
 * Finds a machine's ComputerSystem: the one with its UUID, or else the only one, unless its UUID contradicts. Fault
 * `pxe/power-system-unclear`.
 */
export async function findSystem(
  calls: Pick<RedfishCalls, 'get'>,
  { by, uuid }: { readonly by: string; readonly uuid: string | undefined },
  signal: AbortSignal,
): Promise<RedfishSystem> {
  const root = await calls.get('/redfish/v1/', signal);
  const { Members: members } = await calls.get(linkIn(root['Systems']) ?? '/redfish/v1/Systems', signal);
  const paths = linksIn(members);
  const uuidOfSystem = ({ content: { UUID: own } }: RedfishSystem) =>
    typeof own === 'string' ? own.toLowerCase() : '';
  const systems: RedfishSystem[] = [];
  const failures: unknown[] = [];
  for (const path of paths) {
    // In a chassis, another node's system may be unavailable. That matters only if ours is not among the rest.
    const content = await calls.get(path, signal).catch((thrown: unknown) => {
      if (faultFrom(thrown).kind !== 'environment') throw thrown;
      failures.push(thrown);
    });
    if (content === undefined) continue;
    if (uuid !== undefined && isSameUuid(uuidOfSystem({ path, content }), uuid)) return { path, content };
    systems.push({ path, content });
  }
  if (failures.length > 0) throw failures[0];
  const [only, ...others] = systems;
  // A missing or placeholder UUID does not rule out a match.
  const isPossible =
    uuid === undefined || only === undefined || !isIdentifyingUuid(uuidOfSystem(only)) || !isIdentifyingUuid(uuid);
  const found = others.length === 0 && isPossible ? only : undefined;
  if (found === undefined) throw systemAmbiguous({ by, uuid, uuids: systems.map(uuidOfSystem) });
  return found;
}

export const linkIn = (value: unknown): string | undefined => {
  const link = (value as { '@odata.id'?: unknown } | undefined)?.['@odata.id'];
  return typeof link === 'string' ? link : undefined;
};

export const linksIn = (list: unknown): readonly string[] => [list].flat().flatMap((one) => linkIn(one) ?? []);

/** The paths of the managers (BMCs) or chassis that a system links to. */
export const relatedTo = ({ content }: RedfishSystem, relation: 'ManagedBy' | 'Chassis'): readonly string[] =>
  linksIn((content['Links'] as RedfishObject | undefined)?.[relation]);
