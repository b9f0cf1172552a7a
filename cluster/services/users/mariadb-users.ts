import type { KubeObject } from '../../kube/kube-object.ts';
import { unquoted, whileWanted } from '../chart/template-text.ts';
import { byRole, forEachUser, userName, userRole, userSecretName, userSecrets } from './service-users.ts';

const privileges = byRole({
  admin: ['ALL PRIVILEGES'],
  readwrite: ['SELECT', 'SHOW VIEW', 'INSERT', 'UPDATE', 'DELETE', 'EXECUTE'],
  readonly: ['SELECT', 'SHOW VIEW'],
});

/** The users of a MariaDB, with their privileges on the database `app`. */
export function mariadbUsers(name: string, namespace: string): readonly KubeObject[] {
  const apiVersion = 'k8s.mariadb.com/v1alpha1';
  const common = { mariaDbRef: { name }, host: '%', cleanupPolicy: 'Delete' };
  return [
    userSecrets(name, namespace, { 'k8s.mariadb.com/watch': '' }),
    whileWanted(forEachUser, {
      apiVersion,
      kind: 'User',
      metadata: { name: userSecretName(name), namespace },
      spec: {
        ...common,
        name: userName,
        passwordSecretKeyRef: { name: userSecretName(name), key: 'password' },
        // The default is 10, which one connection pool can exhaust.
        maxUserConnections: 1000,
      },
    }),
    whileWanted(forEachUser, {
      apiVersion,
      kind: 'Grant',
      // A Grant is immutable, so a new role replaces it. Deleting the old one can revoke privileges that both have,
      // until the new one is applied again.
      metadata: { name: `${name}-${userName}-${userRole}`, namespace },
      spec: {
        ...common,
        username: userName,
        database: 'app',
        table: '*',
        privileges: unquoted(privileges),
        requeueInterval: '1m',
      },
    }),
  ];
}
