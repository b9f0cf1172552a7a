import { type Artifact, type Pins, pinsOf } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import { type DigestSite, resolveDigest } from './resolve-digest.ts';

const digestChanged = defineFault<{ changed: readonly string[] }>('installer/digest-changed', {
  kind: 'operator',
  exitCode: 3,
  title: ({ changed }) => `The same name stands for something else now:\n  ${changed.join('\n  ')}`,
  state: () => 'No pin was written or changed.',
  remedy: () =>
    'Find out who has changed it. To take the new one, delete its line among the pins. What differs from its release has to be copied into the mirror again, as it is.',
});

export interface Pinned {
  /** Those of before, and the new ones. */
  readonly pins: Pins;
  /** What could be neither pinned nor compared, and why. */
  readonly unanswered: readonly string[];
}

/** Asks for each digest where the cluster would fetch it. No pin ever moves: fault `installer/digest-changed`. */
export async function pinArtifacts(
  artifacts: readonly Artifact[],
  site: DigestSite,
  signal: AbortSignal,
): Promise<Pinned> {
  const pins = new Map(pinsOf(site.spec));
  const [changed, unanswered]: [string[], string[]] = [[], []];
  // What its project names by a digest is fetched by that, wherever the tag has gone.
  const open = artifacts.filter(({ kind, from, digest }) => kind !== 'image' || digest === undefined || pins.has(from));
  const answers = await Promise.all(open.map(async (one) => ({ ...one, now: await resolveDigest(one, site, signal) })));
  for (const { from, digest: released, now } of answers) {
    if ('why' in now) {
      unanswered.push(`${from}: ${now.why}`);
      continue;
    }
    const [pinned = now.digest, content] = [pins.get(from), now.packed ?? now.digest];
    if (pinned !== now.digest) changed.push(`${from} is ${now.digest}, and was pinned as ${pinned}`);
    else if (released !== undefined && released !== content)
      changed.push(`${from} is ${content}, and was released as ${released}`);
    pins.set(from, pinned);
  }
  if (changed.length > 0) throw digestChanged({ changed });
  return { pins, unanswered };
}
