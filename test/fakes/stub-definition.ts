import type { KubeObject } from '../../cluster/index.ts';

/** A CustomResourceDefinition without a schema, for a namespaced kind of another project. */
export function stubDefinition(apiVersion: string, kind: string): KubeObject {
  const [group, version] = apiVersion.split('/');
  const plural = `${kind.toLowerCase().replace(/y$/, 'ie')}s`;
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      scope: 'Namespaced',
      names: { kind, plural },
      versions: [{ name: version, served: true, storage: true, schema }],
    },
  };
}

/** Talos creates this definition once `kubernetesTalosAPIAccess` is enabled. */
export const talosAccountDefinition: KubeObject = stubDefinition('talos.dev/v1alpha1', 'ServiceAccount');
