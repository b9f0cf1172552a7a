import { dirname, join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Journal } from '../../../core/journal/journal.ts';
import { otherSecrets } from '../../../rack/adopt/adopt-faults.ts';
import type { InspectedCluster } from '../../../rack/adopt/inspect-cluster.ts';
import { variablesPath } from '../../../rack/adopt/plan-adoption.ts';
import { recordAdoption } from '../../../rack/adopt/record-adoption.ts';
import { ensureSameCluster } from '../../../rack/memory/ensure-same-cluster.ts';
import { ensureIdentity } from '../../../rack/memory/secrets/age-identities.ts';
import { encryptSecrets } from '../../../talos/index.ts';
import { secretsAt } from '../paths/secrets-at.ts';
import { ensureStateFormat } from '../paths/state-format.ts';
import { identityPathOf, stateDirectoryOf } from '../paths/state-paths.ts';
import type { World } from '../world.ts';
import { lockRack } from './lock-rack.ts';
import { newRackFile } from './new-rack-file.ts';

interface Written {
  /** Relative to the working directory, if the rack file's path is. */
  readonly files: readonly string[];
  readonly secrets: string;
  readonly identity: string;
}

/**
 * Writes the state and the files of an adopted cluster, and the rack file last. It replaces no file. Faults:
 * `bin/rack-file-there`, `rack/other-secrets`, `installer/other-cluster`.
 */
export async function writeAdoption(
  { survey, adoption }: InspectedCluster,
  { path, state }: { readonly path: string; readonly state: string | undefined },
  world: World,
): Promise<Written> {
  const { files, env, workingDirectory } = world;
  const { spec, patches, variables } = adoption;
  const beside = (name: string) => join(dirname(path), name);
  const names = [...patches.keys(), ...(variables === undefined ? [] : [variablesPath])].map(beside);
  for (const name of [path, ...names]) await newRackFile(name, world);
  const stateDirectory = resolve(workingDirectory, state ?? stateDirectoryOf(spec.name, env));
  const identityPath = identityPathOf(env);
  await ensureStateFormat(stateDirectory, files);
  const secrets = secretsAt({ stateDirectory, identityPath }, world);
  const write = async (name: string, text: string) => {
    const file = await newRackFile(name, world);
    await files.makeDirectory(dirname(file), 0o755);
    await files.writeAtomically(file, text, 0o644);
  };

  await files.makeDirectory(stateDirectory, 0o700);
  await files.makeDirectory(dirname(identityPath), 0o700);
  const lock = await lockRack(stateDirectory, world);
  try {
    const stored = await secrets.read();
    if (stored !== undefined && !isDeepStrictEqual(stored, adoption.secrets))
      throw otherSecrets({ name: spec.name, path: secrets.path });
    await ensureSameCluster(spec, { stateDirectory, rackFile: resolve(workingDirectory, path) }, files);
    if (stored === undefined) await secrets.encryptAndSave(adoption.secrets);
    const journal = await Journal.open(`${stateDirectory}/journal.jsonl`, { ...world, writer: lock.writer });
    await recordAdoption(journal, survey, adoption);
    for (const [name, text] of patches) await write(beside(name), text);
    if (variables !== undefined)
      await write(
        beside(variablesPath),
        await encryptSecrets(variables, await ensureIdentity(secrets.path, identityPath, files)),
      );
    await write(path, adoption.rackFile);
  } finally {
    await lock.release();
  }
  return { files: [path, ...names], secrets: secrets.path, identity: identityPath };
}
