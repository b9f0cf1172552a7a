import { type Layer, readLayer } from '../../cluster/index.ts';
import type { Plan, Step } from '../../core/plan/step.ts';
import { minutes } from '../../core/values/millis.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';
import { withFittingClasses } from '../hand-off/with-fitting-classes.ts';
import { applyObjects } from './apply-objects.ts';

export interface InstallPlatform {
  readonly kube: UseKube;
  readonly layers: readonly Layer[];
  /** Flux has them from its source. Otherwise they are applied here once, and belong to the operator from then on. */
  readonly isFollowed: boolean;
  readonly after: readonly string[];
}

/** Each layer of the platform, ready before those that need it. */
export function installPlatform({ kube, layers, isFollowed, after }: InstallPlatform): Plan {
  return layers.map((layer): Step => {
    const { id, component, objects, needs } = layer;
    const { apply, ...step } = applyObjects({
      id: platformStepId(id),
      title: id === component.id ? component.title : `${component.title}: what it is to do`,
      after: [...after, ...needs.map(platformStepId)],
      // A release may take as long, and is tried again.
      timeout: minutes(2 * (component.minutes ?? 10)),
      kube,
      objects,
      read: (client, signal) => readLayer(layer, client, { isFollowed }, signal),
    });
    if (!isFollowed && apply !== undefined) return withFittingClasses({ ...step, apply }, objects, kube);
    return { ...step, check: (past, signal) => step.check({ ...past, confirmed: true }, signal) };
  });
}

export const platformStepId = (layer: string): string => `platform/${layer}`;
