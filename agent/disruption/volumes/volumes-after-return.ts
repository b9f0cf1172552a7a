import { readStorage } from '../../../cluster/index.ts';
import type { Journal } from '../../../core/journal/journal.ts';
import { done, type Plan } from '../../../core/plan/step.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { installerExtensions } from '../../../talos/index.ts';
import { volumesWhole } from './volumes-whole.ts';

type Rack = Pick<RackSpec, 'machines' | 'talos'>;

/** Pools may have been made by hand, and an image of one's own may have anything built in. */
export const mayHaveVolumes = (spec: Rack): boolean =>
  spec.machines.some(({ storage = [] }) => storage.length > 0) || (installerExtensions(spec)?.includes('drbd') ?? true);

/**
 * When a machine is back, all volumes are looked at, also those without a part on it: pods that it has sent away may have left
 * any of them StandAlone. It comes after the uncordon, since LINSTOR's controller may have nowhere else to run.
 */
export const volumesAfterReturn = (
  name: string,
  { spec, kube }: { readonly spec: Rack; readonly kube: UseKube },
  after: readonly string[],
): Plan =>
  mayHaveVolumes(spec)
    ? [{ ...volumesWhole(`volumes-whole/${name}`, { kube, after, back: name }), machine: name }]
    : [];

/** The same after an install, for a machine that comes back to its copies. A new one may be just what a damaged volume waits for. */
export const volumesAfterInstall: typeof volumesAfterReturn = (name, deps, after) =>
  volumesAfterReturn(name, deps, after).map((step) => ({
    ...step,
    async check(past, signal) {
      const reading = await deps.kube((client) => readStorage(client, signal));
      return reading?.replicas.some(({ node }) => node === name) === true ? step.check(past, signal) : done;
    },
  }));

/** The machine that was uncordoned last, unless all volumes were seen whole since: one look is for all of them. */
export function unseenReturns(spec: Rack, { entries }: Pick<Journal, 'entries'>): readonly string[] {
  if (!mayHaveVolumes(spec)) return [];
  const started = entries.flatMap(({ record }) => (record.type === 'step.started' ? [record.step.split('/')] : []));
  const seenAt = started.findLastIndex(([step]) => step === 'volumes-whole');
  return started
    .slice(seenAt + 1)
    .flatMap(([step, name = '']) => (step === 'uncordon' ? [name] : []))
    .slice(-1);
}
