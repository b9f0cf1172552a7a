import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';

/** Digests by unpinned reference. */
export type Pins = ReadonlyMap<string, string>;

export const pinsOf = ({ platform }: RackSpec): Pins => new Map(Object.entries(platform?.pins?.digests ?? {}));

/**
 * The kustomize image overrides that pin these images. The name includes the tag, so a different tag in the operator's
 * values is left alone.
 */
export const pinnedImages = (images: readonly string[], pins: Pins) =>
  images.flatMap((name) => {
    const digest = pins.get(name);
    return digest === undefined ? [] : [{ name, newTag: name.slice(name.lastIndexOf(':') + 1), digest }];
  });

/** Appends the pinned digest to every image reference in these objects that has one. */
export function withPinnedImages<T>(value: T, pins: Pins): T {
  if (Array.isArray(value)) return value.map((one: unknown) => withPinnedImages(one, pins)) as T;
  if (typeof value !== 'object' || value === null || value.constructor !== Object) return value;
  const fields = Object.entries(value).map(([key, inner]: [string, unknown]) => {
    const digest = /^image(Name)?$/.test(key) && typeof inner === 'string' ? pins.get(inner) : undefined;
    return [key, digest === undefined ? withPinnedImages(inner, pins) : `${inner as string}@${digest}`];
  });
  return Object.fromEntries(fields) as T;
}
