import type { KubeObject } from '../../kube/kube-object.ts';
import { hasBackups } from '../backups/backup-jobs.ts';
import { fieldsInBlock, unquoted, whileWanted } from '../chart/template-text.ts';
import { byRole, forEachUser, hasUsers, userName, userSecret, userSecretName, userSecrets } from './service-users.ts';

/** Marks the roles that this chart manages. */
const comment = 'managed-by-rackwright';

const runningRoles =
  '(dig "spec" "managed" "roles" list (lookup "postgresql.cnpg.io/v1" "Cluster" $.Release.Namespace $.Release.Name))';

const memberships = byRole({
  admin: ['app'],
  readwrite: ['pg_read_all_data', 'pg_write_all_data'],
  readonly: ['pg_read_all_data'],
});

const isWanted = `(or (contains (print "," .name ":") (print "," $.Values.users)) (and (eq .name "backup") ${hasBackups}))`;

/** The `managed.roles` of a Cluster. The backup jobs use a superuser, so that a restore keeps the owners of tables. */
export function postgresRoles(name: string): object {
  const role = (user: string, more: string) =>
    `{ name: '${user}', comment: ${comment}, login: true, passwordSecret: { name: '${userSecretName(name, user)}' }, ${more} }, `;
  const roles = [
    `{{ ${forEachUser} }}${role(userName, `inRoles: ${memberships}`)}{{ end }}`,
    `{{ if ${hasBackups} }}${role('backup', 'superuser: true')}{{ end }}`,
    // The operator ignores a role that is no longer listed, and cannot drop one that owns tables. So it is locked.
    `{{ range ${runningRoles} }}{{ if and (eq (get . "comment") "${comment}") (not ${isWanted}) }}`,
    `{ name: '{{ .name }}', comment: ${comment}, login: false, disablePassword: true }, {{ end }}{{ end }}`,
  ];
  const hasRoles = `if or ${hasUsers} ${hasBackups} (contains "${comment}" (toJson ${runningRoles}))`;
  return fieldsInBlock(hasRoles, { managed: { roles: unquoted(`[${roles.join('')}]`) } });
}

/** Makes the operator apply a changed password. */
const reload = { 'cnpg.io/reload': 'true' };

export const postgresSecrets = (name: string, namespace: string): readonly KubeObject[] => [
  userSecrets(name, namespace, reload),
  whileWanted(`if ${hasBackups}`, userSecret(name, namespace, '"backup"', reload)),
];
