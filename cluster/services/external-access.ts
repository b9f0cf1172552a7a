import type { KubeObject } from '../kube/kube-object.ts';
import { unquoted } from './chart/template-text.ts';

type Protocol = 'TCP' | 'UDP';

interface ExposedPods {
  readonly name: string;
  readonly namespace: string;
  /** Labels of the backend pods. */
  readonly pods: Readonly<Record<string, string>>;
  readonly port: string;
  /** The last port of a range that starts at `port`. */
  readonly endPort?: number;
  readonly protocols: readonly Protocol[];
  /** Only nodes with a backend pod take traffic, so that it is not forwarded with a node's address. */
  readonly keepsClientAddress?: boolean;
}

/** Opens ports of some tenant pods to the world, which the tenant policy otherwise denies. */
export const openToWorld = ({ name, namespace, pods, port, endPort, protocols }: ExposedPods): KubeObject => ({
  apiVersion: 'cilium.io/v2',
  kind: 'CiliumNetworkPolicy',
  metadata: { name, namespace },
  spec: {
    endpointSelector: { matchLabels: pods },
    ingress: [
      {
        // Without tunneling, external traffic appears to come from the node that forwarded it.
        fromEntities: ['world', 'remote-node'],
        toPorts: [
          { ports: protocols.map((protocol) => ({ port, ...(endPort === undefined ? {} : { endPort }), protocol })) },
        ],
      },
    ],
  },
});

/** A LoadBalancer Service and policy that expose some pods on `outsidePort`. */
export const exposeWithLoadBalancer = (opened: ExposedPods, outsidePort = opened.port): readonly KubeObject[] => [
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: opened.name, namespace: opened.namespace },
    spec: {
      type: 'LoadBalancer',
      ...(opened.keepsClientAddress ? { externalTrafficPolicy: 'Local' } : {}),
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

/** Says how to find that address, as a phrase that follows "Connect". */
export const describeExternalAddress = ({
  name,
  namespace,
}: {
  readonly name: string;
  readonly namespace: string;
}): string => `at the EXTERNAL-IP shown by \`kubectl -n ${namespace} get service ${name}\``;
