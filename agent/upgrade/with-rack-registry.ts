import { ensureContent } from '../../installer/bundle/rack-registry/ensure-content.ts';
import { loadJob } from '../../installer/bundle/rack-registry/registry-jobs.ts';
import type { Approval } from '../../rack/run/approve-plan.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import type { RunOutcome } from '../../rack/run/run-outcome.ts';
import type { UpgradePart } from './upgrade-parts.ts';

type Phase = () => Promise<RunOutcome>;

/**
 * For an air-gapped rack, checks that all content is at hand, and adds the phase that copies the bundle to the control
 * planes. It comes first, except for `--only config`, which may be what starts their registries.
 */
export async function withRackRegistry(
  phases: readonly Phase[],
  rack: OpenRack,
  { parts, approval }: { readonly parts: readonly UpgradePart[]; readonly approval: Approval },
): Promise<readonly Phase[]> {
  const { rackFile, bundle, readOnly } = rack.options;
  if (rackFile.spec.airGap === undefined) return phases;
  await ensureContent(rack, 'all');
  if (bundle === undefined) return phases;
  const isLast = parts.every((part) => part === 'config');
  const load = () => loadJob(approval, { waits: isLast }).work(rack);
  if (!isLast) return [load, ...phases];
  return readOnly ? phases : [...phases, load];
}
