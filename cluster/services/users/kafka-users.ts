import type { KubeObject } from '../../kube/kube-object.ts';
import { fieldsInBlock, unquoted, whileWanted } from '../chart/template-text.ts';
import { byRole, forEachUser, hasUsers, userSecretName } from './service-users.ts';

const onAll = (type: string, ...operations: readonly string[]) => ({ resource: { type, name: '*' }, operations });

const acls = byRole({
  admin: [
    ...['topic', 'group', 'transactionalId'].map((type) => onAll(type, 'All')),
    { resource: { type: 'cluster' }, operations: ['All'] },
  ],
  readwrite: [
    onAll('topic', 'Read', 'Write', 'DescribeConfigs'),
    onAll('group', 'Read'),
    onAll('transactionalId', 'Write'),
  ],
  readonly: [onAll('topic', 'Read', 'DescribeConfigs'), onAll('group', 'Read')],
});

export const scramAuthentication = { authentication: { type: 'scram-sha-512' } };

/** Makes the brokers enforce the ACLs. Without users it would lock out every client. */
export const kafkaAuthorization: object = fieldsInBlock(`if ${hasUsers}`, { authorization: { type: 'simple' } });

/** Strimzi uses the name of a KafkaUser both as the login and for the Secret with its generated password. */
export const kafkaUsers = (name: string, namespace: string): KubeObject =>
  whileWanted(forEachUser, {
    apiVersion: 'kafka.strimzi.io/v1',
    kind: 'KafkaUser',
    metadata: { name: userSecretName(name), namespace, labels: { 'strimzi.io/cluster': name } },
    spec: { ...scramAuthentication, authorization: { type: 'simple', acls: unquoted(acls) } },
  });
