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
import type { ClusterAccess } from '../../rack/access/cluster-access.ts';
import { type MachineStage, probeTalosMode, readMacs, readStage, type TalosClient } from '../../talos/index.ts';
import { storageReport } from '../storage/storage-report.ts';
import {
  type ClusterFacts,
  type EtcdVoice,
  isSilent,
  type KubernetesFacts,
  type MachineFacts,
  type Silence,
  told,
} from './cluster-facts.ts';

interface Asked {
  readonly spec: RackSpec;
  readonly cluster: Pick<ClusterAccess, 'talos' | 'kube'>;
  readonly removed?: readonly { readonly name: string }[] | undefined;
}

/** For all answers together, so that the whole command takes less than 5 s. */
const patience: Millis = seconds(2.5);

/** What machines and Kubernetes say within 2.5 s. Who does not answer in that time is silent, and holds up nobody. */
export async function readClusterFacts(
  { spec, cluster, removed = [] }: Asked,
  clock: Pick<Clock, 'sleep'>,
): Promise<Pick<ClusterFacts, 'machines' | 'kubernetes' | 'storage'>> {
  const late = new AbortController();
  const isOver = new AbortController();
  const silence = { silence: `no answer within ${patience / 1000} s` };
  const timeIsUp = clock.sleep(patience, isOver.signal).then(() => {
    late.abort();
    return silence;
  });
  /** What is asked may not heed the signal at once, and is not waited for. */
  const hear: Hear = (ask) =>
    Promise.race([ask(late.signal).catch((thrown: unknown) => silenceOf(thrown, late.signal)), timeIsUp]);
  try {
    const [machines, kubernetes, volumes] = await Promise.all([
      Promise.all(spec.machines.map((entry) => readOne(entry, { spec, cluster, removed }, hear))),
      hear((signal) => cluster.kube((client) => readKubernetes(client, spec, signal))),
      hear(async (signal) => ({ reading: await cluster.kube((client) => readStorage(client, signal)) })),
    ]);
    const storage = isSilent(volumes) ? volumes : volumes.reading && storageReport(volumes.reading);
    // Without Kubernetes nobody knows whether there is a LINSTOR.
    return { machines, kubernetes, ...(storage === undefined || isSilent(kubernetes) ? {} : { storage }) };
  } finally {
    isOver.abort();
  }
}

type Hear = <Facts extends object>(ask: (signal: AbortSignal) => Promise<Facts>) => Promise<Facts | Silence>;

const ofKeys = new Set(['talos/foreign-certificate', 'talos/keys-expired', 'talos/certificate-out-of-date']);

function silenceOf(thrown: unknown, { aborted }: AbortSignal): Silence {
  const fault = faultFrom(thrown);
  if (aborted) return { silence: `no answer within ${patience / 1000} s` };
  if (fault.kind === 'bug') throw fault;
  return fault.code === 'talos/unreachable'
    ? { silence: 'nobody answers' }
    : { silence: fault.message, isExplained: true, ...(ofKeys.has(fault.code) && { isOfKeys: true }) };
}

async function readOne(
  entry: MachineSpec,
  { cluster: { talos }, removed = [] }: Asked,
  hear: Hear,
): Promise<MachineFacts> {
  const { name, role, address } = entry;
  const [stage, etcd, cards] = await Promise.all([
    hear((signal) => talos(entry, (client) => readStageOf(entry, client, signal))),
    role === 'controlplane' ? readEtcd(entry, talos, hear) : undefined,
    removed.some((one) => one.name === name)
      ? hear((signal) => talos(entry, async (client) => ({ macs: await readMacs(client, { signal }) })))
      : undefined,
  ]);
  return { name, role, address, talos: stage, ...told(cards), ...(etcd === undefined ? {} : { etcd }) };
}

/** A machine without a config shows a certificate of its own, as one of another cluster does. */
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
 * Without a leader the list of members does not come for 14 s, and is not asked for. Where it is late, what the member has said of
 * itself still counts.
 */
async function readEtcd(entry: MachineSpec, talos: ClusterAccess['talos'], hear: Hear): Promise<EtcdVoice | Silence> {
  const status = await hear((signal) => talos(entry, (client) => client.etcdStatus({ signal })));
  if (isSilent(status)) return status;
  const { memberId: id, leader, errors } = status;
  if (leader === undefined) return { id, hasLeader: false, errors };
  const members = await hear((signal) => talos(entry, (client) => client.etcdMembers({ signal, local: true })));
  return { id, hasLeader: true, errors, ...(isSilent(members) ? {} : { members }) };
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

/** How far Flux is with its source, or, where it follows none, with the platform that it was given. */
async function readFlux(client: KubeClient, spec: RackSpec, signal: AbortSignal): Promise<FluxProgress> {
  if (spec.flux.source === undefined) {
    const [worst] = await readPlatform(spec, client, signal);
    if (worst === undefined || worst.state === 'ready')
      return { kind: 'applied', revision: 'the platform of the rack file' };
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
