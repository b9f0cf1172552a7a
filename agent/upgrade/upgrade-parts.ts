import type { OpenRack } from '../../rack/run/open-rack.ts';
import { unsupportedKubelets } from './kubernetes/ensure-supported.ts';

/**
 * The parts of an upgrade in their default order. The machine config is last because it may need the new Talos and
 * Kubernetes versions.
 */
export const upgradeParts = ['os', 'kubernetes', 'config'] as const;
export type UpgradePart = (typeof upgradeParts)[number];

/**
 * Orders the parts. Talos normally goes first, because a newer Talos supports newer Kubernetes versions and all but the
 * oldest of the previous ones. Kubernetes goes first if the running version is too old for the new Talos.
 */
export async function orderParts(parts: readonly UpgradePart[], rack: OpenRack): Promise<readonly UpgradePart[]> {
  if (!parts.includes('os') || !parts.includes('kubernetes') || !rack.memory.hasCluster()) return parts;
  const tooOld = await unsupportedKubelets(rack.options.rackFile.spec.talos.version, rack)
    // The part that needs Kubernetes queries it again and reports the error.
    .catch(() => []);
  return tooOld.length === 0 ? parts : ['kubernetes', ...parts.filter((part) => part !== 'kubernetes')];
}

/** Whether a dry run assumes that this part is done, because the same run would upgrade it first. */
export const isAssumed = (
  part: UpgradePart,
  { readOnly, before = [] }: { readonly readOnly: boolean; readonly before?: readonly UpgradePart[] },
): boolean => readOnly && before.includes(part);
