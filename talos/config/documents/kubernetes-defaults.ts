/** Talos defaults for Kubernetes: in the main document before 1.14, in separate documents since. */

/** Enforces `baseline` everywhere except kube-system, and warns about anything below `restricted`. */
export const podSecurity = {
  apiVersion: 'pod-security.admission.config.k8s.io/v1alpha1',
  kind: 'PodSecurityConfiguration',
  defaults: {
    enforce: 'baseline',
    'enforce-version': 'latest',
    audit: 'restricted',
    'audit-version': 'latest',
    warn: 'restricted',
    'warn-version': 'latest',
  },
  exemptions: { namespaces: ['kube-system'], runtimeClasses: [], usernames: [] },
};

export const auditPolicy = { apiVersion: 'audit.k8s.io/v1', kind: 'Policy', rules: [{ level: 'Metadata' }] };

/** Allows anonymous access only to the health endpoints. */
export const authentication = {
  anonymous: { conditions: ['/livez', '/readyz', '/healthz'].map((path) => ({ path })), enabled: true },
  jwt: [],
};

/** Omitted on control planes that run workloads, which load balancers must be able to reach. */
export const excludeFromLoadBalancers = { 'node.kubernetes.io/exclude-from-external-load-balancers': '' };

export const kubePrismPort = 7445;
