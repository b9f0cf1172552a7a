import { ferretdbImages, ferretdbObjects } from '../../../catalog/ferretdb/ferretdb-objects.ts';
import { unquoted } from '../../chart/template-text.ts';
import { externalRule, ifExternal } from '../../optional-access.ts';
import { hasMultipleReplicas, podResources } from '../../pod-resources.ts';
import { defineService } from '../../service-kind.ts';
import { amount } from '../../values/amount.ts';
import { growOnly } from '../../values/change-rule.ts';
import { cpuRule, replicaCountRule, storageClassRule } from '../../values/value-rule.ts';

export const ferretdb = defineService({
  id: 'ferretdb',
  purpose: 'FerretDB, a MongoDB-compatible database',
  needs: ['postgres-operator', 'storage'],
  values: {
    replicas: replicaCountRule(2),
    size: growOnly(amount('10Gi', '1Gi')),
    volumes: storageClassRule('replicas'),
    cpu: cpuRule('500m'),
    memory: amount('1Gi', '512Mi'),
    external: externalRule,
  },
  objects: ({ name, namespace, values }) => {
    const replicas = unquoted(values.replicas);
    const objects = ferretdbObjects({
      name,
      namespace,
      replicas,
      hasMultipleReplicas,
      storage: { size: values.size, storageClass: values.volumes },
      resources: podResources(values),
    });
    return [...objects, ...ifExternal({ name, namespace, pods: { 'app.kubernetes.io/name': name } }, 27_017)];
  },
  ready: [{ apiVersion: 'postgresql.cnpg.io/v1', kind: 'Cluster', condition: 'Ready' }],
  images: Object.values(ferretdbImages),
  access: ({ name }) => `at ${name}:27017, with the Secret ${name}-db-superuser`,
});
