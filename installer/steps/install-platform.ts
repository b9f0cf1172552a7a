import { type Layer, readLayer } from '../../cluster/index.ts';
import type { Plan, Step } from '../../core/plan/step.ts';
import { minutes } from '../../core/values/millis.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';
import { recreateStorageClasses } from '../hand-off/recreate-storage-classes.ts';
import { applyObjects } from './apply-objects.ts';

export interface InstallPlatform {
  readonly kube: UseKube;
  readonly layers: readonly Layer[];
  /** Flux reconciles the layers from its source. Otherwise they are applied once and then belong to the operator. */
  readonly isFollowed: boolean;
  readonly after: readonly string[];
}

/** One step per platform layer. Each layer is ready before those that depend on it start. */
export function installPlatform({ kube, layers, isFollowed, after }: InstallPlatform): Plan {
  return layers.map((layer): Step => {
    const { id, component, objects, needs } = layer;
    const { apply, ...step } = applyObjects({
      id: platformStepId(id),
      title: id === component.id ? `Install ${component.title}` : `Configure ${component.title}`,
      after: [...after, ...needs.map(platformStepId)],
      // Twice the component's own timeout, because a release is retried.
      timeout: minutes(2 * (component.minutes ?? 10)),
      kube,
      objects,
      read: (client, signal) => readLayer(layer, client, { isFollowed }, signal),
    });
    if (!isFollowed && apply !== undefined) return recreateStorageClasses({ ...step, apply }, objects, kube);
    return { ...step, check: (past, signal) => step.check({ ...past, confirmed: true }, signal) };
  });
}

export const platformStepId = (layer: string): string => `platform/${layer}`;
