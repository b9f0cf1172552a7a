import type { KubeObject } from '../../kube/kube-object.ts';
import { unquoted, whileWanted } from '../chart/template-text.ts';
import { onlyIf, type ValueRule } from '../values/value-rule.ts';
import { byRole, forEachUser, userName, userSecretName, userSecrets, usersRule } from './service-users.ts';

export const rabbitmqUsersRule: ValueRule = onlyIf(
  usersRule,
  ({ has }) => has('rabbitmq-topology'),
  'the platform does not include rabbitmq-topology',
);

const everything = { configure: '.*', write: '.*', read: '.*' };
const permissions = byRole({
  admin: everything,
  readwrite: everything,
  readonly: { configure: '^$', write: '^$', read: '.*' },
});
const tags = byRole({ admin: ['administrator'], readwrite: ['management'], readonly: ['management'] });

/** The users of a RabbitMQ cluster, with their permissions in the default virtual host. */
export function rabbitmqUsers(name: string, namespace: string): readonly KubeObject[] {
  const perUser = (kind: string, spec: object) =>
    whileWanted(forEachUser, {
      apiVersion: 'rabbitmq.com/v1beta1',
      kind,
      metadata: { name: userSecretName(name), namespace },
      spec: { rabbitmqClusterReference: { name }, ...spec },
    });
  return [
    // The operator sees only Secrets with this label.
    userSecrets(name, namespace, { 'rabbitmq.com/topology-operator': 'true' }),
    perUser('User', { importCredentialsSecret: { name: userSecretName(name) }, tags: unquoted(tags) }),
    perUser('Permission', { user: userName, vhost: '/', permissions: unquoted(permissions) }),
  ];
}
