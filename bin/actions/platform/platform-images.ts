import { type Artifact, pinsOf } from '../../../cluster/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { resolveDigest } from '../../../installer/index.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { printListing } from '../../session/printing/print-listing.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import type { World } from '../../session/world.ts';
import { readArtifacts } from './read-artifacts.ts';

export interface ImagesFlags {
  readonly output: ListOutput;
  readonly resolve: boolean;
}

export const platformImages = (path: string, { output, resolve }: ImagesFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { spec, artifacts } = await readArtifacts(path, world);
    const pins = pinsOf(spec);
    const known = artifacts.map((one) => {
      const digest = one.digest ?? pins.get(one.from);
      return digest === undefined ? one : { ...one, digest };
    });
    const items = resolve ? await Promise.all(known.map((one) => withDigest(one, spec, world))) : known;
    const columns = [
      { head: 'KIND', cell: ({ kind }: Artifact) => kind },
      { head: 'REFERENCE', cell: ({ reference }: Artifact) => reference },
      { head: 'DIGEST', cell: ({ digest = 'unknown' }: Artifact) => digest },
      { head: 'COMPONENT', cell: ({ component }: Artifact) => component },
      { head: 'FROM', cell: ({ from }: Artifact) => from, isWide: true as const },
    ];
    const nameOf = ({ reference }: Artifact) => reference;
    await printListing({ kind: 'PlatformArtifactList', items, nameOf, columns }, output, world);
    if (output === 'table' || output === 'wide')
      world.err.write('This omits the images of Talos and Kubernetes. rackwright bundle list has everything.\n');
    return 0;
  });

async function withDigest(one: Artifact, spec: RackSpec, { fetchHttp, openHttp }: World): Promise<Artifact> {
  if (one.digest !== undefined) return one;
  const now = await resolveDigest(
    { ...one, from: one.reference },
    { spec, fetchHttp, openHttp },
    new AbortController().signal,
  );
  return 'why' in now ? one : { ...one, digest: now.digest };
}
