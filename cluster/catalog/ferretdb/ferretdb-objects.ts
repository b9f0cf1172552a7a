import type { KubeObject } from '../../kube/kube-object.ts';
import type { Unquoted } from '../../services/chart/template-text.ts';

/** These two versions must match. */
export const ferretdbImages = {
  gateway: 'ghcr.io/ferretdb/ferretdb:2.7.0',
  database: 'ghcr.io/ferretdb/postgres-documentdb:17-0.107.0-ferretdb-2.7.0',
};

export interface FerretdbOptions {
  readonly name: string;
  readonly namespace: string;
  readonly replicas: number | Unquoted;
  readonly hasMultipleReplicas: boolean | Unquoted;
  readonly storage: { readonly size: string; readonly storageClass: string };
  /** Per database replica. */
  readonly resources?: object;
}

/**
 * FerretDB, a MongoDB-compatible server, and its PostgreSQL cluster `NAME-db`. The credentials are in the Secret
 * `NAME-db-superuser`.
 */
export function ferretdbObjects({
  name,
  namespace,
  replicas,
  hasMultipleReplicas,
  storage,
  resources,
}: FerretdbOptions): KubeObject[] {
  const labels = { 'app.kubernetes.io/name': name };
  const database = `${name}-db`;
  /** Reads from the superuser Secret that the database operator creates. */
  const fromSecret = (variable: string, key: string) => ({
    name: variable,
    valueFrom: { secretKeyRef: { name: `${database}-superuser`, key } },
  });
  return [
    {
      apiVersion: 'postgresql.cnpg.io/v1',
      kind: 'Cluster',
      metadata: { name: database, namespace },
      spec: {
        instances: replicas,
        imageName: ferretdbImages.database,
        postgresUID: 999,
        postgresGID: 999,
        enableSuperuserAccess: true,
        // With a single replica, a PodDisruptionBudget would block every drain.
        enablePDB: hasMultipleReplicas,
        storage,
        // Otherwise both replicas could end up on local volumes of the same node.
        affinity: { podAntiAffinityType: 'required' },
        ...(resources === undefined ? {} : { resources }),
        postgresql: {
          shared_preload_libraries: ['pg_cron', 'pg_documentdb_core', 'pg_documentdb'],
          parameters: { 'cron.database_name': 'postgres' },
          // pg_cron connects this way.
          pg_hba: ['host postgres postgres localhost trust'],
        },
        bootstrap: { initdb: { postInitSQL: ['CREATE EXTENSION IF NOT EXISTS documentdb CASCADE;'] } },
      },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name, namespace },
      spec: {
        replicas,
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: {
            containers: [
              {
                name: 'ferretdb',
                image: ferretdbImages.gateway,
                ports: [{ name: 'mongodb', containerPort: 27017 }],
                env: [
                  fromSecret('PG_USER', 'username'),
                  fromSecret('PG_PASSWORD', 'password'),
                  {
                    name: 'FERRETDB_POSTGRESQL_URL',
                    value: `postgres://$(PG_USER):$(PG_PASSWORD)@${database}-rw:5432/postgres`,
                  },
                ],
              },
            ],
          },
        },
      },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name, namespace },
      spec: { selector: labels, ports: [{ name: 'mongodb', port: 27017, targetPort: 'mongodb' }] },
    },
  ];
}
