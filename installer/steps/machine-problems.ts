import type { TalosObservation } from '../../core/machines/machine.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { canReportConnectivity, type StaticPod, type TalosNodeHealth, type TalosService } from '../../talos/index.ts';

/**
 * Returns the unmet Talos conditions, in Talos' own words, except:
 * - `nodeReady`, which is read from Kubernetes, so a node that is cordoned or has no CNI does not block;
 * - connectivity, if the network has no gateway and Talos is too old for a custom probe;
 * - static pods that need the CNI, until Flux has installed it.
 */
export function unmetTalosConditions({ unmetConditions }: TalosObservation, spec: RackSpec): readonly string[] {
  return unmetConditions.flatMap((condition) => {
    const [name = condition] = condition.split(':');
    if (name === 'nodeReady') return [];
    if (!canReportConnectivity(spec) && /^network: waiting on: connectivity$/.test(condition)) return [];
    if (name !== 'staticPods' || hasCni(spec)) return [condition];
    const own = condition
      .slice('staticPods: '.length)
      .split(', ')
      .filter((problem) => isOfControlPlane(problem));
    return own.length === 0 ? [] : [`staticPods: ${own.join(', ')}`];
  });
}

/** Describes the problems of a machine's services, static pods and diagnostics. Empty if it is healthy. */
export function machineProblems(
  { services, kubeletPull, staticPods, diagnostics }: TalosNodeHealth,
  { role }: Pick<MachineSpec, 'role'>,
  spec: RackSpec,
): readonly string[] {
  // Talos creates the API server pod first, once etcd is healthy. Until it exists and is ready, the others are still to
  // come.
  const isComplete = role === 'worker' || staticPods.some(({ name }) => name === apiServer);
  return [
    ...serviceProblems(services, role),
    ...(kubeletPull === undefined ? [] : [`kubelet ${kubeletPull}`]),
    ...(isComplete ? [] : [`${apiServer} has not started yet`]),
    ...staticPods
      .filter(({ name }) => hasCni(spec) || isOfControlPlane(name))
      .flatMap(({ name, problem }: StaticPod) => (problem === undefined ? [] : [`${name} ${problem}`])),
    ...diagnostics,
  ];
}

/** False if Flux installs the CNI later. Until then, only host-network pods can run. */
const hasCni = ({ cluster }: RackSpec): boolean => cluster.cni !== 'none';

const apiServer = 'kube-system/kube-apiserver';

/** Whether a static pod is a control plane component. These use the host network. */
const isOfControlPlane = (name: string): boolean => name.startsWith('kube-system/kube-');

const required = {
  controlplane: ['machined', 'apid', 'trustd', 'etcd', 'kubelet'],
  worker: ['machined', 'apid', 'kubelet'],
} as const;

/**
 * The services that the role requires must be running. Others, such as extension services, may wait for config that
 * comes much later, and count only if they have failed or are unhealthy.
 */
function serviceProblems(services: readonly TalosService[], role: MachineSpec['role']): string[] {
  const missing = required[role].filter((id) => !services.some((service) => service.id === id));
  return [
    ...missing.map((id) => `${id} is not started`),
    ...services.flatMap(({ id, state, isHealthy, lastMessage }) => {
      const message = lastMessage === '' ? '' : `: ${lastMessage}`;
      const isNeeded = required[role].some((one) => one === id);
      if (state === 'Failed' || (isNeeded && state !== 'Running')) return [`${id} is ${state}${message}`];
      return state === 'Running' && isHealthy === false ? [`${id} is not healthy${message}`] : [];
    }),
  ];
}
