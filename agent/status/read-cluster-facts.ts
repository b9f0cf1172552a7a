import {
  digList,
  digText,
  type FluxProgress,
  fluxObjects,
  fluxProgress,
  isCordoned,
  isOutOfService,
  type KubeClient,
  type KubeObject,
  markStuckPrimaries,
  nodeReadiness,
  readPlatform,
  readStorage,
} from '../../cluster/index.ts';
import type { Clock } from '../../core/ports.ts';
import { allWithProgress, type OnProgress } from '../../core/progress.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import { parseTimestamp } from '../../core/values/timestamp.ts';
import type { ClusterAccess } from '../../rack/access/cluster-access.ts';
import { leaseRef } from '../../rack/access/cluster-lock.ts';
import { isCordonedByRackwright, upgradeFailureOf } from '../disruption/cordon.ts';
import { storageReport } from '../storage/storage-report.ts';
import { type ClusterFacts, isNoResponse, type KubernetesFacts, type NodeFacts } from './cluster-facts.ts';
import { createObserver } from './observe.ts';
import { readMachineFacts } from './read-machine-facts.ts';

interface FactSources {
  readonly spec: RackSpec;
  readonly cluster: Pick<ClusterAccess, 'talos' | 'kube'>;
  readonly removed?: readonly { readonly name: string }[] | undefined;
  readonly onProgress?: OnProgress | undefined;
}

/** A lock that was not renewed for this long was left by a killed run. The margin covers the other computer's clock. */
const staleLockAge: Millis = minutes(5);

/** Queries the machines and Kubernetes in parallel. A query that fails is repeated once, and delays nothing else. */
export async function readClusterFacts(
  { spec, cluster, removed = [], onProgress }: FactSources,
  clock: Pick<Clock, 'sleep' | 'now'>,
): Promise<Pick<ClusterFacts, 'machines' | 'kubernetes' | 'storage'>> {
  // The control plane has its own queue, so that its queries do not wait behind those of the workers.
  const queues = { controlplane: createObserver(clock), worker: createObserver(clock) };
  const [machines, kubernetes, volumes] = await Promise.all([
    allWithProgress(
      spec.machines.map((entry) =>
        readMachineFacts(
          entry,
          { needsMacs: removed.some(({ name }) => name === entry.name) },
          { talos: cluster.talos, observe: queues[entry.role], clock },
        ),
      ),
      onProgress,
    ),
    queues.controlplane((signal) => cluster.kube((client) => readKubernetes(client, spec, clock.now(), signal))),
    queues.controlplane(async (signal) => ({
      reading: await cluster.kube(async (client) => {
        const reading = await readStorage(client, signal);
        return reading && markStuckPrimaries(client, reading, signal);
      }),
    })),
  ]);
  const storage = isNoResponse(volumes) ? volumes : volumes.reading && storageReport(volumes.reading);
  // Without Kubernetes it is unknown whether LINSTOR is installed.
  return { machines, kubernetes, ...(storage === undefined || isNoResponse(kubernetes) ? {} : { storage }) };
}

async function readKubernetes(
  client: KubeClient,
  spec: RackSpec,
  now: Date,
  signal: AbortSignal,
): Promise<KubernetesFacts> {
  const { apiVersion, kind, metadata } = leaseRef;
  const [nodes, flux, lease] = await Promise.all([
    client.list('v1', 'Node', undefined, signal),
    readFlux(client, spec, signal),
    client.get(apiVersion, kind, metadata.name, metadata.namespace, signal),
  ]);
  const renewedAt = parseTimestamp(digText(lease, 'spec', 'renewTime') ?? '') ?? 0;
  const lockHolder = now.getTime() - renewedAt < staleLockAge ? digText(lease, 'spec', 'holderIdentity') : undefined;
  return { nodes: nodes.map(nodeFactsOf), flux, lockHolder };
}

function nodeFactsOf(node: KubeObject): NodeFacts {
  const readiness = nodeReadiness(node);
  // Ready=False is written by the kubelet, and Ready=Unknown by the control plane once the kubelet stops reporting.
  const isReporting = digList(node, 'status', 'conditions').some(
    (condition) => digText(condition, 'type') === 'Ready' && digText(condition, 'status') === 'False',
  );
  return {
    name: node.metadata.name,
    uuid: digText(node, 'status', 'nodeInfo', 'systemUUID'),
    isCordoned: isCordoned(node),
    isCordonedByRackwright: isCordonedByRackwright(node),
    upgradeFailure: upgradeFailureOf(node),
    isOutOfService: isOutOfService(node),
    ...(readiness.kind === 'ready' ? {} : { problem: readiness.reason, isReporting }),
  };
}

/** Reads Flux's progress on its source or, if there is none, on the platform from the rack file. */
async function readFlux(client: KubeClient, spec: RackSpec, signal: AbortSignal): Promise<FluxProgress | undefined> {
  if (spec.flux === undefined) return undefined;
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
