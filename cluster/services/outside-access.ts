import type { KubeObject } from '../kube/kube-object.ts';
import { unquoted } from './chart/template-text.ts';

type Protocol = 'TCP' | 'UDP';

interface Opened {
  readonly name: string;
  readonly namespace: string;
  /** Labels of the pods that answer. */
  readonly pods: Readonly<Record<string, string>>;
  readonly port: string;
  readonly protocols: readonly Protocol[];
}

/** Lets everybody speak to some pods of a tenant on one port, which its own policy refuses. */
export const openToWorld = ({ name, namespace, pods, port, protocols }: Opened): KubeObject => ({
  apiVersion: 'cilium.io/v2',
  kind: 'CiliumNetworkPolicy',
  metadata: { name, namespace },
  spec: {
    endpointSelector: { matchLabels: pods },
    ingress: [
      {
        // Where the network has no tunnels, a machine stands in for whoever comes from outside through it.
        fromEntities: ['world', 'remote-node'],
        toPorts: [{ ports: protocols.map((protocol) => ({ port, protocol })) }],
      },
    ],
  },
});

/** An address of their own for some pods, at which the outside reaches them on `outsidePort`. */
export const outsideAddress = (opened: Opened, outsidePort = opened.port): readonly KubeObject[] => [
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: opened.name, namespace: opened.namespace },
    spec: {
      type: 'LoadBalancer',
      selector: opened.pods,
      ports: opened.protocols.map((protocol) => ({
        name: protocol.toLowerCase(),
        port: unquoted(outsidePort),
        targetPort: unquoted(opened.port),
        protocol,
      })),
    },
  },
  openToWorld(opened),
];

/** Where that address is told, in words that follow "Reached". */
export const atOutsideAddress = ({ name, namespace }: { readonly name: string; readonly namespace: string }): string =>
  `at the EXTERNAL-IP that \`kubectl -n ${namespace} get service ${name}\` tells`;
