import {
  digText,
  type FluxProgress,
  fluxObjects,
  fluxProgress,
  isCordoned,
  isOutOfService,
  type KubeClient,
  nodeReadiness,
  readPlatform,
  readStorage,
} from '../../cluster/index.ts';
import { Fault, faultFrom } from '../../core/fault.ts';
import type { Clock } from '../../core/ports.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import type { ClusterAccess } from '../../rack/access/cluster-access.ts';
import { type MachineStage, probeTalosMode, readMacs, readStage, type TalosClient } from '../../talos/index.ts';
import { storageReport } from '../storage/storage-report.ts';
import {
  type ClusterFacts,
  type EtcdMemberView,
  isNoResponse,
  type KubernetesFacts,
  type MachineFacts,
  type NoResponse,
  responseOf,
} from './cluster-facts.ts';

interface FactSources {
  readonly spec: RackSpec;
  readonly cluster: Pick<ClusterAccess, 'talos' | 'kube'>;
  readonly removed?: readonly { readonly name: string }[] | undefined;
}

/** One deadline for all queries, so that the whole command takes less than 5 s. */
const statusTimeout: Millis = seconds(2.5);

/**
 * Queries the machines and Kubernetes in parallel. Anything that does not respond within 2.5 s is reported as
 * unreachable and delays nothing else.
 */
export async function readClusterFacts(
  { spec, cluster, removed = [] }: FactSources,
  clock: Pick<Clock, 'sleep'>,
): Promise<Pick<ClusterFacts, 'machines' | 'kubernetes' | 'storage'>> {
  const late = new AbortController();
  const isOver = new AbortController();
  const silence = { silence: `timed out after ${scaleTimeout(statusTimeout) / 1000}s` };
  const timeIsUp = clock.sleep(scaleTimeout(statusTimeout), isOver.signal).then(() => {
    late.abort();
    return silence;
  });
  /** Races each query against the deadline, because it may not honor the abort signal promptly. */
  const query: QueryWithDeadline = (ask) =>
    Promise.race([ask(late.signal).catch((thrown: unknown) => noResponseFrom(thrown, late.signal)), timeIsUp]);
  try {
    const [machines, kubernetes, volumes] = await Promise.all([
      Promise.all(spec.machines.map((entry) => readOne(entry, { spec, cluster, removed }, query))),
      query((signal) => cluster.kube((client) => readKubernetes(client, spec, signal))),
      query(async (signal) => ({ reading: await cluster.kube((client) => readStorage(client, signal)) })),
    ]);
    const storage = isNoResponse(volumes) ? volumes : volumes.reading && storageReport(volumes.reading);
    // Without Kubernetes it is unknown whether LINSTOR is installed.
    return { machines, kubernetes, ...(storage === undefined || isNoResponse(kubernetes) ? {} : { storage }) };
  } finally {
    isOver.abort();
  }
}

type QueryWithDeadline = <Facts extends object>(
  ask: (signal: AbortSignal) => Promise<Facts>,
) => Promise<Facts | NoResponse>;

const certificateFaultCodes = new Set([
  'talos/foreign-certificate',
  'talos/keys-expired',
  'talos/certificate-out-of-date',
]);

function noResponseFrom(thrown: unknown, { aborted }: AbortSignal): NoResponse {
  const fault = faultFrom(thrown);
  if (aborted) return { silence: `timed out after ${scaleTimeout(statusTimeout) / 1000}s` };
  if (fault.kind === 'bug') throw fault;
  return fault.code === 'talos/unreachable'
    ? { silence: 'no response' }
    : {
        silence: fault.message,
        isExplained: true,
        ...(certificateFaultCodes.has(fault.code) && { isCertificateError: true }),
      };
}

async function readOne(
  entry: MachineSpec,
  { cluster: { talos }, removed = [] }: FactSources,
  query: QueryWithDeadline,
): Promise<MachineFacts> {
  const { name, role, address } = entry;
  const [stage, etcd, cards] = await Promise.all([
    query((signal) => talos(entry, (client) => readStageOf(entry, client, signal))),
    role === 'controlplane' ? readEtcd(entry, talos, query) : undefined,
    removed.some((one) => one.name === name)
      ? query((signal) => talos(entry, async (client) => ({ macs: await readMacs(client, { signal }) })))
      : undefined,
  ]);
  return { name, role, address, talos: stage, ...responseOf(cards), ...(etcd === undefined ? {} : { etcd }) };
}

/**
 * Reads the machine's stage. A foreign certificate may mean maintenance mode or another cluster, so the mode is probed.
 */
async function readStageOf({ address }: MachineSpec, client: TalosClient, signal: AbortSignal): Promise<MachineStage> {
  try {
    return await readStage(client, { signal });
  } catch (thrown) {
    const isForeign = thrown instanceof Fault && thrown.code === 'talos/foreign-certificate';
    if (!isForeign || (await probeTalosMode({ address }, { signal })) !== 'maintenance') throw thrown;
    return { stage: 'maintenance', isReady: false, unmetConditions: [], version: '' };
  }
}

/**
 * Reads one member's status. The member list is skipped without a leader, where the request hangs for 14 s. If the list
 * is late, the member's own status is still used.
 */
async function readEtcd(
  entry: MachineSpec,
  talos: ClusterAccess['talos'],
  query: QueryWithDeadline,
): Promise<EtcdMemberView | NoResponse> {
  const status = await query((signal) => talos(entry, (client) => client.etcdStatus({ signal })));
  if (isNoResponse(status)) return status;
  const { memberId: id, leader, errors } = status;
  if (leader === undefined) return { id, hasLeader: false, errors };
  const members = await query((signal) => talos(entry, (client) => client.etcdMembers({ signal, local: true })));
  return { id, hasLeader: true, errors, ...(isNoResponse(members) ? {} : { members }) };
}

async function readKubernetes(client: KubeClient, spec: RackSpec, signal: AbortSignal): Promise<KubernetesFacts> {
  const [nodes, flux] = await Promise.all([
    client.list('v1', 'Node', undefined, signal),
    readFlux(client, spec, signal),
  ]);
  return {
    nodes: nodes.map((node) => {
      const is = nodeReadiness(node);
      const problem = is.kind === 'ready' ? {} : { problem: is.reason };
      return {
        name: node.metadata.name,
        uuid: digText(node, 'status', 'nodeInfo', 'systemUUID'),
        isCordoned: isCordoned(node),
        isOutOfService: isOutOfService(node),
        ...problem,
      };
    }),
    flux,
  };
}

/** Reads Flux's progress on its source or, if there is none, on the platform from the rack file. */
async function readFlux(client: KubeClient, spec: RackSpec, signal: AbortSignal): Promise<FluxProgress> {
  if (spec.flux.source === undefined) {
    const [worst] = await readPlatform(spec, client, signal);
    if (worst === undefined || worst.state === 'ready')
      return { kind: 'applied', revision: 'the platform from the rack file' };
    return { kind: worst.state === 'failed' ? 'failed' : 'busy', reason: `${worst.id}: ${worst.says}` };
  }
  const { source, kustomization } = fluxObjects(spec.flux.source);
  const [fetched, applied] = await Promise.all(
    [source, kustomization].map(({ apiVersion, kind, metadata: { name, namespace } }) =>
      client.get(apiVersion, kind, name, namespace, signal),
    ),
  );
  return fluxProgress(fetched, applied);
}
