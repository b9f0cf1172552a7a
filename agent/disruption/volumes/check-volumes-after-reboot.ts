import { readStorage } from '../../../cluster/index.ts';
import type { Journal } from '../../../core/journal/journal.ts';
import { done, type Plan } from '../../../core/plan/step.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { allTalosOf } from '../../../core/rack-spec/talos-of.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { installerExtensions } from '../../../talos/index.ts';
import { waitForReplicas } from './wait-for-replicas.ts';

type Rack = Pick<RackSpec, 'machines' | 'talos'>;

/** Whether the rack may have DRBD volumes. Pools may have been created by hand, and a custom image may include DRBD. */
export const mayHaveVolumes = (spec: Rack): boolean =>
  spec.machines.some(({ storage = [] }) => storage.length > 0) ||
  allTalosOf(spec).some((one) => installerExtensions(one)?.includes('drbd') ?? true);

/**
 * Checks all volumes after a machine is back, including those with no replica on it: pods evicted from it may have left
 * any volume StandAlone. Runs after the uncordon, because the LINSTOR controller may have no other node to run on.
 */
export const checkVolumesAfterReboot = (
  name: string,
  { spec, kube }: { readonly spec: Rack; readonly kube: UseKube },
  after: readonly string[],
): Plan =>
  mayHaveVolumes(spec)
    ? [{ ...waitForReplicas(`volumes-whole/${name}`, { kube, after, back: name }), machine: name }]
    : [];

/**
 * Like `checkVolumesAfterReboot`, for a reinstalled machine that already has replicas. A new machine skips the check,
 * because a degraded volume may be waiting for exactly that machine.
 */
export const checkVolumesAfterInstall: typeof checkVolumesAfterReboot = (name, deps, after) =>
  checkVolumesAfterReboot(name, deps, after).map((step) => ({
    ...step,
    async check(past, signal) {
      const reading = await deps.kube((client) => readStorage(client, signal));
      return reading?.replicas.some(({ node }) => node === name) === true ? step.check(past, signal) : done;
    },
  }));

/**
 * Returns the machine that was uncordoned last, unless the volume check has started since. One check covers all
 * machines.
 */
export function pendingVolumeChecks(spec: Rack, { entries }: Pick<Journal, 'entries'>): readonly string[] {
  if (!mayHaveVolumes(spec)) return [];
  const started = entries.flatMap(({ record }) => (record.type === 'step.started' ? [record.step.split('/')] : []));
  const seenAt = started.findLastIndex(([step]) => step === 'volumes-whole');
  return started
    .slice(seenAt + 1)
    .flatMap(([step, name = '']) => (step === 'uncordon' ? [name] : []))
    .slice(-1);
}
