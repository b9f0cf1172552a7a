import type { KubeObject } from '../../../kube/kube-object.ts';

const rbac = 'rbac.authorization.k8s.io';

/** Where a controller finds the kubeconfig of the tenant cluster. */
export const tenantKubeconfig = '/kubeconfig/super-admin.svc';

interface Controller {
  /** The name of the tenant cluster. */
  readonly cluster: string;
  readonly name: string;
  readonly namespace: string;
  /** What it may do in its namespace of the host cluster. */
  readonly rules: readonly object[];
  readonly containers: readonly { readonly name: string; readonly image: string; readonly args: readonly string[] }[];
  /** A volume that its containers share. */
  readonly shared: { readonly path: string; readonly source: object };
}

/**
 * A controller that serves a tenant cluster from the host cluster. It runs outside the tenant cluster, so that
 * credentials for the host cluster never enter it.
 */
export function controllerObjects({
  cluster,
  name,
  namespace,
  rules,
  containers,
  shared,
}: Controller): readonly KubeObject[] {
  const metadata = { name, namespace };
  const labels = { 'app.kubernetes.io/name': name };
  const common = {
    imagePullPolicy: 'IfNotPresent',
    resources: { requests: { cpu: '10m', memory: '64Mi' }, limits: { memory: '256Mi' } },
    volumeMounts: [
      { name: 'kubeconfig', mountPath: '/kubeconfig', readOnly: true },
      { name: 'shared', mountPath: shared.path },
    ],
  };
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    { apiVersion: `${rbac}/v1`, kind: 'Role', metadata, rules },
    bindingOf('Role', metadata, metadata),
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: {
        replicas: 1,
        strategy: { type: 'Recreate' },
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: {
            serviceAccountName: name,
            enableServiceLinks: false,
            // The images exist only for amd64, like that of the workers.
            nodeSelector: { 'kubernetes.io/arch': 'amd64' },
            containers: containers.map((container) => ({ ...container, ...common })),
            volumes: [
              // Kamaji creates this Secret.
              { name: 'kubeconfig', secret: { secretName: `${cluster}-admin-kubeconfig` } },
              { name: 'shared', ...shared.source },
            ],
          },
        },
      },
    },
  ];
}

/** Binds the role with the name in `metadata` to a ServiceAccount. */
export const bindingOf = (
  kind: 'Role' | 'ClusterRole',
  metadata: KubeObject['metadata'],
  account: { readonly name: string; readonly namespace: string },
): KubeObject => ({
  apiVersion: `${rbac}/v1`,
  kind: `${kind}Binding`,
  metadata,
  roleRef: { apiGroup: rbac, kind, name: metadata.name },
  subjects: [{ kind: 'ServiceAccount', ...account }],
});

export const allow = (group: string, resources: readonly string[], verbs: readonly string[]) => ({
  apiGroups: [group],
  resources,
  verbs,
});
