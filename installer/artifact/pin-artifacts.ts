import { type Artifact, type Pins, pinsOf } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import { type DigestDeps, resolveDigest } from './resolve-digest.ts';

const digestChanged = defineFault<{ changed: readonly string[] }>('installer/digest-changed', {
  kind: 'operator',
  exitCode: 3,
  title: ({ changed }) => `The digest of a pinned artifact has changed:\n  ${changed.join('\n  ')}`,
  state: () => 'No pin was written or changed.',
  remedy: () => 'Find out why it changed. To accept the new digest, delete its line from the pin file.',
});

const notReleased = defineFault<{ differing: readonly string[] }>('installer/not-as-released', {
  kind: 'operator',
  exitCode: 3,
  title: ({ differing }) => `These artifacts differ from their upstream release:\n  ${differing.join('\n  ')}`,
  state: () => 'No pin was written or changed.',
  remedy: () =>
    'Copy them to the mirror again unchanged, including all platforms of an image. If you know why they differ, `--trust` pins them anyway.',
});

export interface Pinned {
  /** The existing pins and the new ones. */
  readonly pins: Pins;
  /** The artifacts whose digest could not be resolved, each with the reason. */
  readonly unanswered: readonly string[];
  /** The artifacts that were just pinned although they differ from their upstream release. */
  readonly trusted: readonly string[];
}

/**
 * Resolves each artifact's digest at the place where the cluster would fetch it, and pins it. An existing pin never
 * changes (fault `installer/digest-changed`). An unpinned artifact that differs from its upstream release is fault
 * `installer/not-as-released`, unless it is trusted.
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
      if (pinned !== now.digest) changed.push(`${from} is ${now.digest}, but was pinned as ${pinned}`);
      continue;
    }
    // A release identified by a commit cannot be compared with the file that was built from it for a mirror.
    if (released?.startsWith('sha256:') && released !== content)
      differing.push(`${from} is ${content}, but was released as ${released}`);
    pins.set(from, now.digest);
  }
  if (changed.length > 0) throw digestChanged({ changed });
  if (differing.length > 0 && !isTrusted) throw notReleased({ differing });
  return { pins, unanswered, trusted: differing };
}
