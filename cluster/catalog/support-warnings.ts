import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { Component, KubernetesRange } from './component.ts';
import { flux } from './flux/flux.ts';
import { hasEnded, kubernetesEndOfLife, minorOf } from './kubernetes-releases.ts';
import { selectComponents } from './select-components.ts';

/**
 * Warns about what upstream does not support in a rack's platform: its Kubernetes version, a component on that version,
 * or a component past its end of life. Empty without a platform.
 */
export function supportWarnings(spec: RackSpec, now: Date): readonly string[] {
  const { components } = selectComponents(spec.platform, spec.cluster.cni);
  if (components.length === 0) return [];
  const { version } = spec.kubernetes;
  const all: readonly Component[] = [flux, ...components];
  const outside = all.flatMap(({ id, kubernetes: range }) =>
    range === undefined || isInRange(version, range) ? [] : `${id} (${formatRange(range)})`,
  );
  const ended = kubernetesEndOfLife(version);
  return [
    ...(hasEnded(ended, now) ? [`Kubernetes ${version} reached its end of life on ${ended}`] : []),
    ...(outside.length === 0 ? [] : [`Kubernetes ${version} is not supported by ${outside.join(', ')}`]),
    ...all.flatMap(({ id, endOfLife, upstream }) => {
      if (upstream !== undefined) return `${id} gets no more fixes: upstream is ${upstream}`;
      return hasEnded(endOfLife, now) ? `${id} reached its end of life on ${endOfLife}` : [];
    }),
  ];
}

const isInRange = (version: string, { min, max }: KubernetesRange): boolean =>
  minorOf(version) >= minorOf(min) && (max === undefined || minorOf(version) <= minorOf(max));

export const formatRange = ({ min, max }: KubernetesRange): string =>
  max === undefined ? `${min} or later` : `${min} to ${max}`;
