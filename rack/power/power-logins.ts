import type { Files } from '../../core/ports.ts';
import type { PowerLogin } from '../../pxe/index.ts';
import { type EncryptedFile, readEncrypted, writeEncrypted } from '../memory/secrets/encrypted-file.ts';

/** BMC credentials: a default, and overrides by machine name. */
export interface PowerLogins {
  readonly all?: PowerLogin;
  readonly machines: Readonly<Record<string, PowerLogin>>;
}

export interface LoginStore {
  readonly stateDirectory: string;
  readonly identityPath: string;
}

const encryptedFileOf = ({ stateDirectory, identityPath }: LoginStore): EncryptedFile => ({
  path: `${stateDirectory}/power.age`,
  identityPath,
});

/**
 * Reads a rack's encrypted BMC credentials; empty if none are stored. Faults are as for the encrypted cluster secrets.
 */
export async function readPowerLogins(
  place: LoginStore,
  files: Pick<Files, 'mode' | 'readText'>,
): Promise<PowerLogins> {
  return ((await readEncrypted(encryptedFileOf(place), files)) as PowerLogins | undefined) ?? { machines: {} };
}

/** Adds encrypted credentials for these machines, or as the default if `machines` is empty. Returns the file's path. */
export async function savePowerLogin(
  place: LoginStore,
  { login, machines }: { readonly login: PowerLogin; readonly machines: readonly string[] },
  files: Files,
): Promise<string> {
  const before = await readPowerLogins(place, files);
  const own = Object.fromEntries(machines.map((name) => [name, login]));
  const logins: PowerLogins = {
    ...before,
    ...(machines.length === 0 ? { all: login } : {}),
    machines: { ...before.machines, ...own },
  };
  const encryptedFile = encryptedFileOf(place);
  await writeEncrypted(encryptedFile, logins, files);
  return encryptedFile.path;
}
