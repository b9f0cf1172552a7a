import { type FluxContainer, type FluxDeployment, fluxManifestUnusable } from './flux-deployment.ts';

/** The purpose of a controller port. Each role has the same flag in all Flux 2 controllers. */
export type PortRole = 'storage' | 'events' | 'receiver' | 'metrics' | 'health';

/**
 * `open` roles are reached from other machines: Prometheus and git webhooks. The others listen on loopback, because
 * their NetworkPolicy does not apply on the host network and their only clients are the kubelet and the pod's own
 * containers.
 */
export const portRoles: Readonly<Record<PortRole, { flag: string; open: boolean }>> = {
  storage: { flag: '--storage-addr', open: false },
  events: { flag: '--events-addr', open: false },
  receiver: { flag: '--receiverAddr', open: true },
  metrics: { flag: '--metrics-addr', open: true },
  health: { flag: '--health-addr', open: false },
};

export interface HostPort {
  /** The name and number in the release manifest, which probes and Services refer to. */
  readonly original: { readonly name: string | undefined; readonly number: number };
  /** Absent for a port with no known flag. Such a port keeps its number. */
  readonly role?: PortRole;
  readonly name: string;
  readonly number: number;
}

/** Host ports by container, in manifest order. */
export type PortPlan = ReadonlyMap<FluxContainer, readonly HostPort[]>;

/** Ports that were observed to be free alongside Talos, Cilium, Kube-OVN, LINSTOR and node exporters. */
const knownPorts: Readonly<Record<string, Partial<Record<PortRole, number>>>> = {
  'source-controller': { storage: 9790, metrics: 9791, health: 9792 },
  'kustomize-controller': { metrics: 9793, health: 9794 },
  'helm-controller': { metrics: 9795, health: 9796 },
  'notification-controller': { events: 9690, receiver: 9797, metrics: 9798, health: 9799 },
  'source-watcher': { storage: 9691, metrics: 9692, health: 9693 },
};
const firstSpare = 9694;
const lastSpare = 9789;

/**
 * Assigns a unique host port to every controller port, deterministically. Throws `flux/manifest-unusable` if a port
 * with no known flag is taken.
 */
export function planPorts(deployments: readonly FluxDeployment[]): PortPlan {
  const taken = new Set(Object.values(knownPorts).flatMap((ports) => Object.values(ports)));
  let spare = firstSpare;
  const nextSpare = (): number => {
    while (taken.has(spare)) spare += 1;
    if (spare > lastSpare) throw fluxManifestUnusable({ why: 'it needs more host ports than are available' });
    taken.add(spare);
    return spare;
  };

  const plan = new Map<FluxContainer, HostPort[]>();
  for (const { metadata, spec } of deployments) {
    for (const container of spec.template.spec.containers) {
      const ports = (container.ports ?? []).map(({ name, containerPort }): HostPort => {
        const original = { name, number: containerPort };
        const role = roleOf(metadata.name, container, name);
        if (role !== undefined) {
          const number = knownPorts[metadata.name]?.[role] ?? nextSpare();
          return { original, role, name: `${role}-${number}`, number };
        }
        if (taken.has(containerPort)) {
          throw fluxManifestUnusable({
            why: `${metadata.name} listens on port ${containerPort}, which another controller uses`,
          });
        }
        taken.add(containerPort);
        return { original, name: `port-${containerPort}`, number: containerPort };
      });
      plan.set(container, ports);
    }
  }
  return plan;
}

function roleOf(controller: string, container: FluxContainer, name: string | undefined): PortRole | undefined {
  if (name === 'http-prom') return 'metrics';
  if (name === 'healthz') return 'health';
  if (name === 'http-webhook') return 'receiver';
  if (name !== 'http') return undefined;
  if (container.args?.some((arg) => arg.startsWith('--storage-')) === true) return 'storage';
  return controller === 'notification-controller' ? 'events' : undefined;
}
