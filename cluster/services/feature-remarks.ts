import { resticImage, resticSecret } from './backups/restic-backup.ts';
import { describeExternalAddress } from './external-access.ts';
import type { ServiceInstance, ServiceKind } from './service-kind.ts';
import { userSecretName } from './users/service-users.ts';
import { namesIn } from './values/list-rule.ts';

/** Notes on the users, external access and backups that an instance asks for. */
export function featureRemarks(kind: ServiceKind, instance: ServiceInstance): readonly string[] {
  const { name, namespace, values } = instance;
  const { users = 'none', external, externalPorts = 'none', backupBucket = 'none' } = values;
  const hasBackups = backupBucket !== 'none';
  const fromOutside =
    kind.externalAccess?.(instance) ?? describeExternalAddress({ name: `${name}-external`, namespace });
  return [
    ...namesIn(users).map((user) => `The password of ${user} is in the Secret ${userSecretName(name, user)}.`),
    ...(external === 'enabled' || externalPorts !== 'none' ? [`From outside, connect ${fromOutside}.`] : []),
    ...(hasBackups ? [`Backups need the bucket service ${backupBucket} in this tenant.`] : []),
    ...(hasBackups && kind.images?.includes(resticImage)
      ? [
          'They are encrypted with one password per tenant. Create it once, and keep a copy outside the cluster:',
          `kubectl -n ${namespace} create secret generic ${resticSecret} --from-literal=password="$(openssl rand -hex 24)"`,
        ]
      : []),
  ];
}
