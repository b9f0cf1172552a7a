import { z } from 'zod';
import { type SecretText } from '../../values/secret-text.ts';

/** The keys that give a login and CAs for a proxy or a registry. */
export const hostAccess = {
  username: z.string().min(1).optional().describe('User name of the login.'),
  password: z
    .string()
    .regex(/^\$\{[A-Za-z_]\w*\}$/, { error: 'must be a variable such as ${PASSWORD}, not the password itself' })
    .optional()
    .describe('Variable that holds the password, such as ${PASSWORD}.'),
  caFile: z.string().min(1).optional().describe('PEM file with CA certificates to trust, relative to the rack file.'),
};

export type HostAccess = z.output<z.ZodObject<typeof hostAccess>> & {
  /** Once the rack file is loaded: the value of the password variable and the certificates of `caFile`. */
  readonly loaded?: { readonly password?: SecretText; readonly ca?: SecretText };
};

export const isLoginComplete = ({ username, password }: HostAccess): boolean =>
  (username === undefined) === (password === undefined);

export const incompleteLogin = { error: 'must have both username and password, or neither' };

export const loginOf = ({ username, loaded }: HostAccess = {}): { username: string; password: string } | undefined =>
  username === undefined || loaded?.password === undefined
    ? undefined
    : { username, password: loaded.password.reveal() };

export const caOf = ({ loaded }: HostAccess = {}): string | undefined => loaded?.ca?.reveal();
