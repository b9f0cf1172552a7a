import type { KubeObject } from '../../kube/kube-object.ts';
import { whileWanted } from '../chart/template-text.ts';
import { entriesOf, entryName, entrySetting, listRule } from '../values/list-rule.ts';
import type { ValueRule } from '../values/value-rule.ts';

type Role = 'admin' | 'readwrite' | 'readonly';

/** Accounts that the services and their operators already have. */
const reserved = ['app', 'backup', 'default', 'guest', 'mysql', 'none', 'postgres', 'public', 'root'];

export const usersRule: ValueRule = listRule(
  '[a-z][a-z0-9]{0,15}:(admin|readwrite|readonly)',
  `NAME:ROLE. ROLE is admin, readwrite or readonly. NAME is unique, has up to 16 lower-case letters and digits, and is not one of ${reserved.join(', ')}`,
  reserved.join('|'),
);

/** Template actions. `userName`, `userRole` and `byRole` are valid inside `forEachUser`. */
export const forEachUser = `range ${entriesOf('users')}`;
export const hasUsers = '(ne $.Values.users "none")';
export const userName = `{{ ${entryName} }}`;
export const userRole = `{{ ${entrySetting} }}`;

/** A template expression: the JSON value for the role of the current user. */
export const byRole = (values: Readonly<Record<Role, unknown>>): string =>
  `{{ get (fromJson \`${JSON.stringify(values)}\`) ${entrySetting} | toJson }}`;

/** The name of a user's Secret. */
export const userSecretName = (service: string, user = userName): string => `${service}-user-${user}`;

/**
 * A Secret with a user name and a generated password, which later renders reuse. `user` is a template expression.
 * The password has only letters, so that no config format reads it as a number.
 */
export function userSecret(name: string, namespace: string, user: string, labels?: Record<string, string>): KubeObject {
  const running = `(lookup "v1" "Secret" $.Release.Namespace (print $.Release.Name "-user-" ${user}))`;
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: userSecretName(name, `{{ ${user} }}`), namespace, ...(labels === undefined ? {} : { labels }) },
    type: 'kubernetes.io/basic-auth',
    data: {
      username: `{{ b64enc ${user} }}`,
      password: `{{ dig "data" "password" (randAlpha 32 | b64enc) ${running} }}`,
    },
  };
}

export const userSecrets = (name: string, namespace: string, labels?: Record<string, string>): KubeObject =>
  whileWanted(forEachUser, userSecret(name, namespace, entryName, labels));
