import { basename, dirname, resolve } from 'node:path';
import type { PowerLogin } from '../../../pxe/index.ts';
import type { TalosconfigChoice } from '../../../rack/access/read-talosconfig.ts';
import {
  type BucketCredentials,
  loadRackFile,
  parseRackName,
  type RackFile,
  rackFileMissing,
  readIdentities,
  readSourceText,
  withClassMachines,
} from '../../../rack/index.ts';
import { ensureSameCluster, recordCluster } from '../../../rack/memory/ensure-same-cluster.ts';
import { type SharedSecrets, sharedSecretsOf } from '../../../rack/memory/secrets/shared-secrets.ts';
import { assetCacheOf } from '../paths/cache-paths.ts';
import { ensureStateFormat } from '../paths/state-format.ts';
import { ensureStateNotInRootHome } from '../paths/state-in-root-home.ts';
import { identityPathOf, stateDirectoryOf } from '../paths/state-paths.ts';
import { type TalosconfigFlags, talosconfigChoiceOf } from '../talosconfig-options.ts';
import type { World } from '../world.ts';

/** A loaded rack file and the paths and credentials that belong to it. */
export interface LoadedRack {
  readonly rackFile: RackFile;
  /** The machines that classes selected were read from the cluster. */
  readonly wereClassesRead?: true;
  /** Folder of the rack file. */
  readonly directory: string;
  readonly stateDirectory: string;
  readonly identityPath: string;
  readonly talosconfig?: TalosconfigChoice;
  readonly sharedSecrets?: SharedSecrets | undefined;
  /** The image cache shared by all racks. */
  readonly cacheDirectory: string;
  /** BMC credentials from the environment. */
  readonly powerLogin?: PowerLogin;
  /** Backup bucket credentials from the environment. */
  readonly bucketLogin?: BucketCredentials;
}

/**
 * Loads a rack file with its patch files and the machines that its classes have selected. Throws
 * `installer/rack-file-missing` or `installer/rack-file-invalid`.
 */
export async function loadRack(
  path: string,
  flags: TalosconfigFlags & {
    readonly state?: string;
    readonly needsState?: false;
    readonly allowsMissingSecrets?: boolean;
    readonly replacesMachines?: boolean;
  },
  {
    files,
    env,
    workingDirectory,
    runProgram,
  }: Pick<World, 'files' | 'env' | 'workingDirectory'> & Partial<Pick<World, 'runProgram'>>,
): Promise<LoadedRack> {
  const file = resolve(workingDirectory, path);
  const text = await readSourceText(file, path, files);
  if (text === undefined) throw rackFileMissing({ file: path });
  const directory = dirname(file);
  const rackFile = await loadRackFile({ file: path, text, directory }, files, {
    env,
    ...(runProgram && { runProgram }),
    identities: () => readIdentities(identityPathOf(env), files),
    allowsMissing: flags.allowsMissingSecrets === true,
  });
  if (flags.state === undefined && flags.needsState !== false)
    await ensureStateNotInRootHome(rackFile.spec.name, { env, files });
  const stateDirectory = resolve(workingDirectory, flags.state ?? stateDirectoryOf(rackFile.spec.name, env));
  if (flags.needsState !== false) {
    await ensureStateFormat(stateDirectory, files);
    const { replacesMachines } = flags;
    await ensureSameCluster(rackFile.spec, { rackFile: file, stateDirectory, replacesMachines }, files);
  }
  const user = env['RACKWRIGHT_BMC_USER'];
  const password = env['RACKWRIGHT_BMC_PASSWORD'];
  const keyId = env['RACKWRIGHT_BUCKET_KEY_ID'];
  const secret = env['RACKWRIGHT_BUCKET_SECRET'];
  const complete = await withClassMachines(rackFile, stateDirectory, files);
  const { spec } = complete;
  return {
    ...(user === undefined || password === undefined ? {} : { powerLogin: { user, password } }),
    ...(keyId === undefined || secret === undefined ? {} : { bucketLogin: { keyId, secret } }),
    rackFile: complete,
    talosconfig: { ...talosconfigChoiceOf(flags, { env, workingDirectory }, { directory, name: spec.name }), spec },
    directory,
    stateDirectory,
    identityPath: identityPathOf(env),
    sharedSecrets: sharedSecretsOf(rackFile.spec, directory),
    cacheDirectory: assetCacheOf(env),
  };
}

/** Reads only the name from a rack file. Returns `undefined` if the file is missing or has no valid name. */
export async function readRackName(
  path: string,
  { files, workingDirectory }: Pick<World, 'files' | 'workingDirectory'>,
): Promise<string | undefined> {
  const text = await files.readText(resolve(workingDirectory, path));
  return text === undefined ? undefined : parseRackName(text);
}

/** Binds the state directory to this rack. Call it after a command that may have stored the first secrets there. */
export const bindState = ({ rackFile, directory, stateDirectory }: LoadedRack, files: World['files']): Promise<void> =>
  recordCluster(rackFile.spec, { rackFile: resolve(directory, basename(rackFile.file)), stateDirectory }, files);
