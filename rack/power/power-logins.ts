import type { Files } from '../../core/ports.ts';
import type { PowerLogin } from '../../pxe/index.ts';
import { readSealed, type SealedPlace, writeSealed } from '../memory/sealed/sealed-file.ts';

/** Who may switch machines: one login for all, and others by name of the machine. */
export interface PowerLogins {
  readonly all?: PowerLogin;
  readonly machines: Readonly<Record<string, PowerLogin>>;
}

export interface LoginPlace {
  readonly stateDirectory: string;
  readonly identityPath: string;
}

const sealedIn = ({ stateDirectory, identityPath }: LoginPlace): SealedPlace => ({
  path: `${stateDirectory}/power.age`,
  identityPath,
});

/** Those that were sealed for a rack; none when nobody has. Faults as of the sealed keys of the cluster. */
export async function readPowerLogins(
  place: LoginPlace,
  files: Pick<Files, 'mode' | 'readText'>,
): Promise<PowerLogins> {
  return ((await readSealed(sealedIn(place), files)) as PowerLogins | undefined) ?? { machines: {} };
}

/** Seals a login for these machines, or for all that have none of their own, beside what is there. Gives where it is. */
export async function keepPowerLogin(
  place: LoginPlace,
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
  const sealed = sealedIn(place);
  await writeSealed(sealed, logins, files);
  return sealed.path;
}
