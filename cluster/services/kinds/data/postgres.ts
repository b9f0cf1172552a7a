import { unquoted } from '../../chart/template-text.ts';
import { hasMultipleReplicas, podResources } from '../../pod-resources.ts';
import { defineService } from '../../service-kind.ts';
import { amount } from '../../values/amount.ts';
import { growOnly } from '../../values/change-rule.ts';
import { cpuRule, replicaCountRule, storageClassRule } from '../../values/value-rule.ts';

/** Changing the major version here would upgrade every running database. Add a value for that instead. */
const image = 'ghcr.io/cloudnative-pg/postgresql:18.1-system-trixie';

export const postgres = defineService({
  id: 'postgres',
  purpose: 'PostgreSQL with a database `app`',
  needs: ['postgres-operator', 'storage'],
  values: {
    replicas: replicaCountRule(2),
    size: growOnly(amount('10Gi', '1Gi')),
    volumes: storageClassRule('replicas'),
    cpu: cpuRule('500m'),
    memory: amount('1Gi', '256Mi'),
  },
  objects: ({ name, namespace, values }) => {
    const instances = unquoted(values.replicas);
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
        },
      },
    ];
  },
  ready: [{ apiVersion: 'postgresql.cnpg.io/v1', kind: 'Cluster', condition: 'Ready' }],
  images: [image],
  access: ({ name }) => `at ${name}-rw:5432, with the Secret ${name}-app`,
});
