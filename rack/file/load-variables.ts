import { resolve } from 'node:path';
import { isMap, isScalar } from 'yaml';
import { Fault } from '../../core/fault.ts';
import type { RunProgram } from '../../core/ports.ts';
import { readYaml } from '../../talos/index.ts';
import { decryptAgeFile, isAgeEncrypted } from './age-file.ts';
import type { RackFile } from './parse-rack-file.ts';
import { invalidRackFileFault } from './rack-file-faults.ts';
import { readSourceText, type SourceFiles } from './read-source-text.ts';
import { decryptIfNeeded } from './sops.ts';

/** Where the secrets in patches come from. */
export interface SecretSources {
  readonly env?: Readonly<Record<string, string | undefined>>;
  readonly runProgram?: RunProgram;
  /** Reads the operator's age identities. */
  readonly identities?: () => Promise<readonly string[]>;
  /** For review without secrets: an unset variable becomes a placeholder, and a patch that cannot be decrypted is skipped. */
  readonly allowsMissing?: boolean;
}

/** Decrypts a file if it is encrypted with sops or age. Returns `undefined` if that fails and missing secrets are allowed. */
export const decryptSource = (
  file: Parameters<typeof decryptIfNeeded>[0],
  { runProgram, identities = async () => [], allowsMissing = false }: SecretSources,
): Promise<string | undefined> =>
  (isAgeEncrypted(file.text)
    ? identities().then((all) => decryptAgeFile(file, all))
    : decryptIfNeeded(file, runProgram)
  ).catch((thrown: unknown) => {
    if (allowsMissing && thrown instanceof Fault) return undefined;
    throw thrown;
  });

/** Returns a function that looks a variable up in the environment, and then in the rack's `variablesFile`. */
export async function loadVariables(
  { file, spec, place }: RackFile,
  directory: string,
  files: SourceFiles,
  sources: SecretSources,
): Promise<(name: string) => string | undefined> {
  const values = new Map<string, string>();
  const { variablesFile: name } = spec;
  if (name !== undefined) {
    const refuse = (message: string) => invalidRackFileFault(file, [{ place: place(['variablesFile']), message }]);
    const path = resolve(directory, name);
    const text = await readSourceText(path, name, files);
    if (text === undefined && !sources.allowsMissing)
      throw refuse(`file ${name} not found (paths are relative to the rack file)`);
    const plain = text === undefined ? undefined : await decryptSource({ path, name, text }, sources);
    const root = readYaml(plain ?? '{}', 'failsafe').documents[0]?.contents;
    const malformed = () => refuse(`${name} must be a YAML mapping of names to single values`);
    if (!isMap(root)) throw malformed();
    for (const { key, value } of root.items) {
      if (!isScalar(value)) throw malformed();
      values.set(String(key), String(value.value));
    }
  }
  const { env = {} } = sources;
  return (variable) => (Object.hasOwn(env, variable) && env[variable]) || values.get(variable);
}
