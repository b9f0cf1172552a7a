import type { OpenRack } from '../../rack/run/open-rack.ts';
import { kubeletsOutside } from './kubernetes/ensure-supported.ts';

/** What an upgrade brings to machines that run, in its usual order: the settings of a rack file may need all before them. */
export const upgradeParts = ['os', 'kubernetes', 'config'] as const;
export type UpgradePart = (typeof upgradeParts)[number];

/**
 * A newer Talos takes newer releases of Kubernetes, and all but the oldest of those before: so it goes first, unless what runs is too old
 * for it.
 */
export async function orderParts(parts: readonly UpgradePart[], rack: OpenRack): Promise<readonly UpgradePart[]> {
  if (!parts.includes('os') || !parts.includes('kubernetes') || !rack.memory.hasCluster()) return parts;
  const tooOld = await kubeletsOutside(rack.options.rackFile.spec.talos.version, rack)
    // Whoever needs the answer asks again, and says that there is none.
    .catch(() => []);
  return tooOld.length === 0 ? parts : ['kubernetes', ...parts.filter((part) => part !== 'kubernetes')];
}

/** Whether a dry run takes this for done, since the same run would bring it first. */
export const isAssumed = (
  part: UpgradePart,
  { readOnly, before = [] }: { readonly readOnly: boolean; readonly before?: readonly UpgradePart[] },
): boolean => readOnly && before.includes(part);
