import type { Pins } from '../../charts/pins.ts';
import { oneOf, type Release, type ValueRule } from './value-rule.ts';

/**
 * A choice of releases, given oldest first. It defaults to the newest, and can be raised one step at a time. Instances
 * without a `version` stay on `legacyDefault`.
 */
export function versionRule(releases: readonly Release[], legacyDefault: string): ValueRule {
  const order = releases.map(({ series }) => series);
  return {
    ...oneOf(
      () => order.at(-1) ?? legacyDefault,
      () => order.toReversed(),
    ),
    legacyDefault,
    releases,
    change: { allows: 'next', order, reason: `upgrade one step at a time: ${order.join(', ')}` },
  };
}

/** A template expression for something that depends on the chosen release. */
export const byRelease = (releases: readonly Release[], textOf: (release: Release) => string): string =>
  `{{ get (dict ${releases.map((one) => `"${one.series}" "${textOf(one)}"`).join(' ')}) $.Values.version }}`;

/** A template expression for the image of the chosen release, with its pinned digest. */
export const releaseImage = (repository: string, releases: readonly Release[], pins: Pins): string =>
  byRelease(releases, ({ tag }) => {
    const image = `${repository}:${tag}`;
    return pins.has(image) ? `${image}@${pins.get(image)}` : image;
  });

export const releaseImages = (repository: string, releases: readonly Release[]): readonly string[] =>
  releases.map(({ tag }) => `${repository}:${tag}`);
