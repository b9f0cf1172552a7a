import { defineFault, type Fault, faultFrom } from '../../core/fault.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import type { Proposal } from '../../rack/run/operate.ts';

const kubernetesUnknown = defineFault<{ names: string; why?: string | undefined }>('agent/kubernetes-unknown', {
  kind: 'environment',
  exitCode: 6,
  title: ({ names, why }) =>
    `Cannot tell whether Kubernetes is down: its API gave no definite answer on ${names}${why === undefined ? '' : `: ${why}`}`,
  state: () => 'The operation stopped here, because it would skip the drain if Kubernetes were down.',
  remedy: () =>
    'Fix the kubeconfig or the route to the API, or run the same command again with a longer --timeout. If you have verified that Kubernetes is down, add --without-kubernetes.',
});

/** A fault is a failure that says nothing about the server, such as an expired kubeconfig. */
type ApiState = 'ready' | 'not-ready' | 'refused' | 'no-route' | 'timeout' | Fault;
/** A fault is a failure that says nothing about etcd, such as rejected credentials. */
type EtcdState = 'voting' | 'not-voting' | 'unreachable' | 'timeout' | Fault;

/** Failures that Talos itself reports about etcd, after it has accepted the credentials. */
const etcdFailures: ReadonlySet<string> = new Set([
  'talos/failed',
  'talos/not-ready',
  'talos/not-found',
  'talos/not-supported',
]);

/**
 * Whether an operation must go through the Kubernetes API. Machines can be removed without it, which matters most during
 * an outage, but that skips the drain. An outage therefore needs evidence: every API server refuses connections, etcd
 * cannot have quorum, or the operator says so. Fault `agent/kubernetes-unknown`.
 */
export async function isKubernetesReachable({ cluster, options }: OpenRack): Promise<boolean> {
  const signal = options.stop;
  const atEndpoint = await apiStateOf(cluster.kube((client) => client.readyz(signal)));
  if (atEndpoint === 'ready') return true;
  if (options.withoutKubernetes === true) return false;
  const controlPlanes = options.rackFile.spec.machines.filter(({ role }) => role === 'controlplane');
  const servers = await Promise.all(
    controlPlanes.map((entry) => apiStateOf(cluster.kubeAt(entry, (client) => client.readyz(signal)))),
  );
  // The VIP may be moving to another control plane. The steps wait for it.
  if (servers.includes('ready')) return true;
  // An address without a route counts as down only if a refusal shows that this computer reaches the network.
  const states = [atEndpoint, ...servers];
  if (servers.includes('refused') && states.every((one) => one === 'refused' || one === 'no-route')) return false;
  const members = await Promise.all(controlPlanes.map((entry) => etcdStateOf(entry, cluster, signal)));
  if (lacksQuorum(members)) return false;
  if (servers.some((state, at) => state === 'timeout' && members[at] === 'voting')) return true;
  const unclear = controlPlanes.filter((_, at) => servers[at] !== 'refused').map(({ name }) => name);
  const failure = [...states, ...members].find((one) => typeof one !== 'string')?.message;
  const why = failure ?? (servers.every((one) => one === 'no-route') ? 'there is no route to it' : undefined);
  throw kubernetesUnknown({ names: unclear.join(', ') || 'the cluster endpoint', why });
}

const apiStateOf = (isReady: Promise<boolean>): Promise<ApiState> =>
  isReady.then(
    (ready) => (ready ? 'ready' : 'not-ready'),
    (thrown: unknown) => stateAfter(faultFrom(thrown)),
  );

function stateAfter(fault: Fault): ApiState {
  if (fault.isTimeout) return 'timeout';
  if (fault.code !== 'kube/unreachable' || /certificate|ENOTFOUND|EAI_AGAIN/i.test(fault.message)) return fault;
  return /E(HOST|NET)UNREACH/.test(fault.message) ? 'no-route' : 'refused';
}

function lacksQuorum(members: readonly EtcdState[]): boolean {
  // A machine with another CA was wiped or replaced, but only if another member shows that the credentials are right.
  const isForeign = (state: EtcdState) =>
    typeof state !== 'string' && state.code === 'talos/foreign-certificate' && members.includes('not-voting');
  const mayVote = members.filter((state) => state !== 'not-voting' && state !== 'unreachable' && !isForeign(state));
  return !members.includes('voting') && mayVote.length <= members.length / 2;
}

function etcdStateAfter(fault: Fault): EtcdState {
  if (fault.isTimeout) return 'timeout';
  if (fault.code === 'talos/unreachable') return 'unreachable';
  return etcdFailures.has(fault.code) ? 'not-voting' : fault;
}

async function etcdStateOf(
  entry: MachineSpec,
  { talos }: OpenRack['cluster'],
  signal: AbortSignal,
): Promise<EtcdState> {
  const status = await talos(entry, (client) => client.etcdStatus({ signal })).catch(faultFrom);
  if (!('isTimeout' in status)) return status.leader === undefined ? 'not-voting' : 'voting';
  if (!status.isTimeout) return etcdStateAfter(status);
  // Talos reports a timeout both for a slow etcd and for one that is not running.
  const services = await talos(entry, (client) => client.services({ signal })).catch(faultFrom);
  if ('isTimeout' in services) return etcdStateAfter(services);
  return services.some(({ id, state }) => id === 'etcd' && state === 'Running') ? 'timeout' : 'not-voting';
}

/**
 * The outcome of a run that removed a machine. If Kubernetes was unreachable, the Node object still exists, and running
 * the same command later deletes it.
 */
export const removalOutcome = (
  { options }: OpenRack,
  { name, what, isKubeReachable }: { readonly name: string; readonly what: string; readonly isKubeReachable: boolean },
): Pick<Proposal<unknown>, 'done' | 'next'> =>
  isKubeReachable
    ? { done: what }
    : {
        done: `${what}. The Kubernetes API is unreachable, so Node ${name} still exists: run the same command again once the API is back`,
        next: options.resumeCommand,
      };
