import { type Artifact, type Pins, pinsOf } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import { type DigestDeps, resolveDigest } from './resolve-digest.ts';

const digestChanged = defineFault<{ changed: readonly string[] }>('installer/digest-changed', {
  kind: 'operator',
  exitCode: 3,
  title: ({ changed }) => `The same name stands for something else now:\n  ${changed.join('\n  ')}`,
  state: () => 'No pin was written or changed.',
  remedy: () => 'Find out who has changed it. To take the new one, delete its line among the pins.',
});

const notReleased = defineFault<{ differing: readonly string[] }>('installer/not-as-released', {
  kind: 'operator',
  exitCode: 3,
  title: ({ differing }) => `This is not what its project has released:\n  ${differing.join('\n  ')}`,
  state: () => 'No pin was written or changed.',
  remedy: () =>
    'Copy it into the mirror again as it is, an image with all of its processors. Where you know why it differs, `--trust` pins it all the same.',
});

export interface Pinned {
  /** Those of before, and the new ones. */
  readonly pins: Pins;
  /** What could be neither pinned nor compared, and why. */
  readonly unanswered: readonly string[];
  /** What was pinned just now although it is not what was released. */
  readonly trusted: readonly string[];
}

/**
 * Asks for each digest where the cluster would fetch it. No pin ever moves: fault `installer/digest-changed`. What has none yet and
 * differs from its release is fault `installer/not-as-released`, unless it is trusted.
 */
export async function pinArtifacts(
  { artifacts, isTrusted }: { readonly artifacts: readonly Artifact[]; readonly isTrusted: boolean },
  deps: DigestDeps,
  signal: AbortSignal,
): Promise<Pinned> {
  const pins = new Map(pinsOf(deps.spec));
  const [changed, differing, unanswered]: [string[], string[], string[]] = [[], [], []];
  const open = artifacts.filter(({ from, isFetchedByDigest }) => !isFetchedByDigest || pins.has(from));
  const answers = await Promise.all(open.map(async (one) => ({ ...one, now: await resolveDigest(one, deps, signal) })));
  for (const { from, digest: released, now } of answers) {
    if ('why' in now) {
      unanswered.push(`${from}: ${now.why}`);
      continue;
    }
    const [pinned, content] = [pins.get(from), now.packed ?? now.digest];
    if (pinned !== undefined) {
      if (pinned !== now.digest) changed.push(`${from} is ${now.digest}, and was pinned as ${pinned}`);
      continue;
    }
    // A commit says nothing of the file that somebody has made of it for a mirror.
    if (released?.startsWith('sha256:') && released !== content)
      differing.push(`${from} is ${content}, and was released as ${released}`);
    pins.set(from, now.digest);
  }
  if (changed.length > 0) throw digestChanged({ changed });
  if (differing.length > 0 && !isTrusted) throw notReleased({ differing });
  return { pins, unanswered, trusted: differing };
}
