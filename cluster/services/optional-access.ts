import type { KubeObject } from '../kube/kube-object.ts';
import { unquoted, whileWanted } from './chart/template-text.ts';
import { ifEnabled, switchRule } from './values/switch-rule.ts';
import { onlyIf, type ValueRule } from './values/value-rule.ts';

/** Limits a value that takes a LoadBalancer address to racks that have one to give. */
export const withAddressPool = (rule: ValueRule): ValueRule =>
  onlyIf(
    rule,
    ({ has, serviceAddresses }) => has('metallb') && serviceAddresses.length > 0,
    'external access needs metallb and platform.serviceAddresses',
  );

export const externalRule: ValueRule = withAddressPool(switchRule('disabled'));

/** For a service that has no authentication until it has users. */
export const externalWithUsersRule: ValueRule = {
  ...externalRule,
  requires: 'users',
  allowed: (facts) => `${externalRule.allowed(facts)}; disabled if users is none`,
};

interface Exposed {
  readonly name: string;
  readonly namespace: string;
  readonly pods: object;
}

/**
 * A LoadBalancer Service and the policy that admits its traffic, for as long as `action` holds. `ports` is a template
 * expression for a list of TCP ports.
 */
export function externalPorts(
  { name, namespace, pods }: Exposed,
  action: string,
  ports: string,
): readonly KubeObject[] {
  const metadata = { name: `${name}-external`, namespace };
  const eachPort = (fields: string) => unquoted(`[{{ range ${ports} }}{ ${fields}, protocol: TCP }, {{ end }}]`);
  return [
    whileWanted(action, {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { type: 'LoadBalancer', selector: pods, ports: eachPort('name: tcp-{{ . }}, port: {{ . }}') },
    }),
    whileWanted(action, {
      apiVersion: 'cilium.io/v2',
      kind: 'CiliumNetworkPolicy',
      metadata,
      spec: {
        endpointSelector: { matchLabels: pods },
        // Without tunneling, external traffic appears to come from the node that forwarded it.
        ingress: [{ fromEntities: ['world', 'remote-node'], toPorts: [{ ports: eachPort("port: '{{ . }}'") }] }],
      },
    }),
  ];
}

/** Exposes fixed ports while the value `external` is enabled. */
export const ifExternal = (exposed: Exposed, ...ports: readonly number[]): readonly KubeObject[] =>
  externalPorts(exposed, ifEnabled('external'), `(list ${ports.join(' ')})`);
