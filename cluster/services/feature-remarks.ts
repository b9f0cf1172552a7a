import { resticImage, resticSecret } from './backups/restic-backup.ts';
import { describeExternalAddress } from './external-access.ts';
import type { ServiceInstance, ServiceKind } from './service-kind.ts';
import { userSecretName } from './users/service-users.ts';
import { namesIn } from './values/list-rule.ts';

/** Notes on the users, external access and backups that an instance asks for. */
export function featureRemarks(kind: ServiceKind, { name, namespace, values }: ServiceInstance): readonly string[] {
  const { users = 'none', external, backupBucket = 'none' } = values;
  const hasBackups = backupBucket !== 'none';
  return [
    ...namesIn(users).map((user) => `The password of ${user} is in the Secret ${userSecretName(name, user)}.`),
    ...(external === 'enabled'
      ? [`From outside, connect ${describeExternalAddress({ name: `${name}-external`, namespace })}.`]
      : []),
    ...(hasBackups ? [`Backups need the bucket service ${backupBucket} in this tenant.`] : []),
    ...(hasBackups && kind.images?.includes(resticImage)
      ? [
          'They are encrypted with one password per tenant. Create it once, and keep a copy outside the cluster:',
          `kubectl -n ${namespace} create secret generic ${resticSecret} --from-literal=password="$(openssl rand -hex 24)"`,
        ]
      : []),
  ];
}
