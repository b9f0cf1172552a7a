import { backupJobs, backupRules } from '../../backups/backup-jobs.ts';
import { mariadbBackup } from '../../backups/database-backups.ts';
import { resticImage } from '../../backups/restic-backup.ts';
import { fieldsInBlock, unquoted } from '../../chart/template-text.ts';
import { externalRule, ifExternal } from '../../optional-access.ts';
import { hasMultipleReplicas, podResources } from '../../pod-resources.ts';
import { defineService } from '../../service-kind.ts';
import { exporterResources, metricsRule, withMetrics } from '../../service-metrics.ts';
import { mariadbUsers } from '../../users/mariadb-users.ts';
import { usersRule } from '../../users/service-users.ts';
import { amount } from '../../values/amount.ts';
import { fixed, growOnly } from '../../values/change-rule.ts';
import { cpuRule, replicaCountRule, storageClassRule } from '../../values/value-rule.ts';
import { releaseImage, releaseImages, versionRule } from '../../values/version-rule.ts';

/** The operator generates the Secret if it does not exist. */
const passwordIn = (name: string) => ({ name, key: 'password', generate: true });

const repository = 'docker-registry1.mariadb.com/library/mariadb';
const exporter = 'quay.io/prometheus/mysqld-exporter:v0.19.0';
const releases = [
  { series: 'v11.4', tag: '11.4.12', endOfLife: '2029-05-29' },
  { series: 'v11.8', tag: '11.8.8', endOfLife: '2028-06-04' },
];

export const mariadb = defineService({
  id: 'mariadb',
  purpose: 'MariaDB (MySQL-compatible) with a database `app`',
  needs: ['mariadb-operator', 'storage'],
  values: {
    version: versionRule(releases, 'v11.8'),
    replicas: fixed(
      replicaCountRule(2),
      'a new replica would lack the existing data, and a removed one may be the primary',
    ),
    size: growOnly(amount('10Gi', '1Gi')),
    volumes: storageClassRule('replicas'),
    cpu: cpuRule('500m'),
    memory: amount('1Gi', '256Mi'),
    metrics: metricsRule,
    users: usersRule,
    external: externalRule,
    ...backupRules,
  },
  objects: ({ name, namespace, values, facts }) => {
    const replicas = unquoted(values.replicas);
    const image = releaseImage(repository, releases, facts.pins);
    const primary = {
      'app.kubernetes.io/name': 'mariadb',
      'app.kubernetes.io/instance': name,
      // The operator moves this label on a failover.
      ...fieldsInBlock('if gt (int $.Values.replicas) 1', { 'k8s.mariadb.com/role': 'primary' }),
    };
    return [
      {
        apiVersion: 'k8s.mariadb.com/v1alpha1',
        kind: 'MariaDB',
        metadata: { name, namespace },
        spec: {
          replicas,
          image,
          replication: { enabled: hasMultipleReplicas },
          replicasAllowEvenNumber: true,
          rootPasswordSecretKeyRef: passwordIn(`${name}-root`),
          database: 'app',
          username: 'app',
          passwordSecretKeyRef: passwordIn(`${name}-app`),
          storage: { size: values.size, storageClassName: values.volumes },
          resources: podResources(values),
          // The default allows about 40 seconds. A server that is killed while it initializes never gets its password.
          startupProbe: { failureThreshold: 30 },
          affinity: { antiAffinityEnabled: true },
          ...withMetrics(facts, {
            metrics: { enabled: true, exporter: { image: exporter, resources: exporterResources } },
          }),
        },
      },
      ...mariadbUsers(name, namespace),
      ...ifExternal({ name, namespace, pods: primary }, 3306),
      ...backupJobs(name, namespace, mariadbBackup(name, image)),
    ];
  },
  ready: [{ apiVersion: 'k8s.mariadb.com/v1alpha1', kind: 'MariaDB', condition: 'Ready' }],
  images: [...releaseImages(repository, releases), exporter, resticImage],
  access: ({ name, values }) =>
    `at ${name}${values.replicas === '1' ? '' : '-primary'}:3306, as app with the Secret ${name}-app`,
});
