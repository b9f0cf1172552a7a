import { backupJobs, backupRules } from '../../backups/backup-jobs.ts';
import { postgresBackup } from '../../backups/database-backups.ts';
import { resticImage } from '../../backups/restic-backup.ts';
import { unquoted } from '../../chart/template-text.ts';
import { externalRule, ifExternal } from '../../optional-access.ts';
import { hasMultipleReplicas, podResources } from '../../pod-resources.ts';
import { defineService } from '../../service-kind.ts';
import { postgresRoles, postgresSecrets } from '../../users/postgres-users.ts';
import { usersRule } from '../../users/service-users.ts';
import { amount } from '../../values/amount.ts';
import { growOnly } from '../../values/change-rule.ts';
import { cpuRule, replicaCountRule, storageClassRule } from '../../values/value-rule.ts';
import { releaseImage, releaseImages, versionRule } from '../../values/version-rule.ts';

const repository = 'ghcr.io/cloudnative-pg/postgresql';
const releases = [
  { series: 'v17', tag: '17.11-system-trixie', endOfLife: '2029-11-08' },
  { series: 'v18', tag: '18.6-system-trixie', endOfLife: '2030-11-14' },
];

export const postgres = defineService({
  id: 'postgres',
  purpose: 'PostgreSQL with a database `app`',
  needs: ['postgres-operator', 'storage'],
  values: {
    version: versionRule(releases, 'v18'),
    replicas: replicaCountRule(2),
    size: growOnly(amount('10Gi', '1Gi')),
    volumes: storageClassRule('replicas'),
    cpu: cpuRule('500m'),
    memory: amount('1Gi', '256Mi'),
    users: usersRule,
    external: externalRule,
    ...backupRules,
  },
  objects: ({ name, namespace, values, facts }) => {
    const instances = unquoted(values.replicas);
    const image = releaseImage(repository, releases, facts.pins);
    const primary = { 'cnpg.io/cluster': name, 'cnpg.io/instanceRole': 'primary' };
    return [
      {
        apiVersion: 'postgresql.cnpg.io/v1',
        kind: 'Cluster',
        metadata: { name, namespace },
        spec: {
          instances,
          imageName: image,
          storage: { size: values.size, storageClass: values.volumes },
          resources: podResources(values),
          affinity: { podAntiAffinityType: 'required' },
          // With a single replica, a PodDisruptionBudget would block every drain.
          enablePDB: hasMultipleReplicas,
          ...postgresRoles(name),
        },
      },
      ...postgresSecrets(name, namespace),
      ...ifExternal({ name, namespace, pods: primary }, 5432),
      ...backupJobs(name, namespace, postgresBackup(name, image)),
    ];
  },
  ready: [{ apiVersion: 'postgresql.cnpg.io/v1', kind: 'Cluster', condition: 'Ready' }],
  images: [...releaseImages(repository, releases), resticImage],
  access: ({ name }) => `at ${name}-rw:5432, with the Secret ${name}-app`,
});
