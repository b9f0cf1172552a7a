import { fieldsInBlock, unquoted } from '../chart/template-text.ts';
import { byRole, forEachUser, hasUsers, userName, userSecretName } from './service-users.ts';

const streamChanges = ['CREATE', 'UPDATE', 'DELETE', 'PURGE', 'RESTORE', 'MSG.DELETE'].map(
  (verb) => `$JS.API.STREAM.${verb}.>`,
);

const permissions = byRole({
  admin: { publish: { allow: ['>'] } },
  readwrite: { publish: { deny: streamChanges } },
  readonly: { publish: { deny: ['>'] } },
});

const variable = `PASSWORD_${userName}`;

/** Server settings. The chart writes `<< $NAME >>` as a reference to an environment variable. */
export const natsAuthorization: object = fieldsInBlock(`if ${hasUsers}`, {
  authorization: {
    users: unquoted(
      `[{{ ${forEachUser} }}{ user: '${userName}', password: '<< $${variable} >>', permissions: ${permissions} }, {{ end }}]`,
    ),
  },
});

/** Container settings that supply those variables. */
export const natsPasswords = (name: string): object =>
  fieldsInBlock(`if ${hasUsers}`, {
    env: fieldsInBlock(forEachUser, {
      [variable]: { valueFrom: { secretKeyRef: { name: userSecretName(name), key: 'password' } } },
    }),
  });

/**
 * Labels the pods that were started with users. External access selects only those, because its Service exists before
 * the servers restart, and even if their upgrade fails.
 */
export const authenticatedPods = { 'rackwright.dev/authentication': 'required' };

/** Pod template settings that add that label. */
export const natsPodLabels: object = fieldsInBlock(`if ${hasUsers}`, {
  merge: { metadata: { labels: authenticatedPods } },
});
