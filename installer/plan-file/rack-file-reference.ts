import { basename, dirname, relative, resolve } from 'node:path';
import { z } from 'zod';
import { sha256Hex } from '../../core/journal/journal.ts';
import type { Files } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { lockFileName } from '../../pxe/index.ts';
import { digestSources } from './digest-sources.ts';
import { legacySpecs } from './legacy-spec.ts';

/** How a plan file identifies its rack file. */
export const rackFileReference = z.strictObject({
  /** The absolute path on the computer that made the plan. */
  path: z.string().min(1),
  /** The path from the plan file's folder. Absent in plans of 0.1.0 and earlier, whose `sha256` covers other input. */
  relativePath: z.string().min(1).optional(),
  sha256: z.string(),
});
export type RackFileReference = z.infer<typeof rackFileReference>;

/** A loaded rack file, and the kind of plan that depends on it. */
export interface PlannedRackFile {
  readonly kind: 'InstallPlan' | 'UpgradePlan';
  /** Absolute. */
  readonly path: string;
  readonly spec: RackSpec;
}

type Reading = Pick<Files, 'readText'>;

/** Builds the reference to store in the plan file at the absolute path `planFile`. */
export const referToRackFile = async (
  rack: PlannedRackFile,
  planFile: string,
  files: Reading,
): Promise<RackFileReference> => ({
  path: rack.path,
  relativePath: relative(dirname(planFile), rack.path).replaceAll('\\', '/'),
  sha256: await digestSources(rack.path, otherInputsOf(rack), files),
});

/** Whether the rack file and the files that it references are those that the plan was made from. */
export async function isSameRackFile(
  { relativePath, sha256 }: RackFileReference,
  rack: PlannedRackFile,
  files: Reading,
): Promise<boolean> {
  if (relativePath === undefined) return (await legacyDigests(rack, files)).includes(sha256);
  return (await digestSources(rack.path, otherInputsOf(rack), files)) === sha256;
}

/**
 * Finds a plan's rack file: relative to the plan file, where it was at planning time, or under its name next to the plan
 * file or in the working directory. If there is none, returns the original path.
 */
export async function locateRackFile(
  { path, relativePath }: RackFileReference,
  { planFile, workingDirectory }: { readonly planFile: string; readonly workingDirectory: string },
  files: Pick<Files, 'mode'>,
): Promise<string> {
  const folder = dirname(resolve(workingDirectory, planFile));
  const candidates = [
    ...(relativePath === undefined ? [] : [resolve(folder, relativePath)]),
    path,
    ...[folder, workingDirectory].map((one) => resolve(one, basename(path))),
  ];
  for (const one of candidates) if ((await files.mode(one)) !== undefined) return one;
  return path;
}

/** An install also depends on the Flux manifest and the boot asset pins. */
const otherInputsOf = ({ kind, spec }: PlannedRackFile): readonly string[] =>
  kind === 'InstallPlan' ? [...(spec.flux === undefined ? [] : [spec.flux.manifest]), lockFileName] : [];

/** The digests that 0.1.0 and the builds before it computed. They cover the parsed file with its defaults. */
async function legacyDigests(rack: PlannedRackFile, files: Reading): Promise<readonly string[]> {
  const [released, first] = legacySpecs(rack.spec);
  if (rack.kind === 'UpgradePlan') return [await sha256Hex(JSON.stringify(released))];
  const paths = [rack.path, ...otherInputsOf(rack).map((name) => resolve(dirname(rack.path), name))];
  const texts = await Promise.all(paths.map(async (one) => (await files.readText(one)) ?? ''));
  const withoutFingerprints = (key: string, value: unknown) => (key === 'fingerprint' ? undefined : value);
  return Promise.all(
    [JSON.stringify([texts, released], withoutFingerprints), JSON.stringify([texts, first])].map(sha256Hex),
  );
}
