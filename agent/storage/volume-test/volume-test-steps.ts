import { digText, type KubeClient, type KubeObject, type VolumeClass } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import type { Journal } from '../../../core/journal/journal.ts';
import { blocked, done, type Plan, type Step, todo, type Verdict } from '../../../core/plan/step.ts';
import { forPool } from '../../../core/rack-spec/pools-of.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { volumeProvenStepId } from '../../../rack/memory/rack-memory.ts';
import { explainPendingPvc } from './explain-pending-pvc.ts';
import { readerPod, testPvc, type VolumeTestObject, volumeTestObjects, writerPod } from './volume-test-objects.ts';

const volumeReadMismatch = defineFault<{ written: string; read: string; claim: VolumeTestObject }>(
  'agent/volume-reads-other',
  {
    kind: 'operator',
    title: ({ written, read }) =>
      `The test volume returned wrong data: wrote ${written}, but another node read ${read || 'nothing'}`,
    state: ({ claim }) => `The volume was kept as PVC ${claim.namespace}/${claim.name}.`,
    remedy: () =>
      'Do not store data on volumes until the cause is known. Check rackwright storage status, then delete the PVC.',
  },
);

export interface VolumeTestOptions {
  readonly kube: UseKube;
  readonly pool: string;
  readonly volumeClass: VolumeClass;
  /** The nodes that have the pool, those with a new pool first. */
  readonly nodes: readonly string[];
  /** The steps that create those pools. */
  readonly after: readonly string[];
}

/** Creates a test volume, writes it on one node, reads it on another node with the pool (if any), and deletes it. */
export function volumeTestSteps({ kube, pool, volumeClass, nodes, after }: VolumeTestOptions): Plan {
  const objects = volumeTestObjects(pool);
  const { claim, writer, reader } = objects;
  const idOf = (id: string) => forPool(id, pool, '/');
  // A volume without remote access pins its pods to the node that LINSTOR chose, so no node is selected for it.
  const [first, second = first] = volumeClass.allowsRemoteAccess ? nodes : [];
  const step = (id: string, title: string, rest: Pick<Step, 'after' | 'check' | 'apply'>): Step => ({
    ...{ id: idOf(id), title, timeout: minutes(15) },
    ...rest,
  });
  return [
    step('volume/written', `Write a test volume of StorageClass ${volumeClass.name}${placeOf(first)}`, {
      after,
      check: (_past, signal) => kube((client) => checkPod(client, writer, claim, signal)),
      apply: (_found, signal) =>
        kube(async (client) => {
          await client.apply(testPvc(objects, volumeClass), signal);
          await recreatePod(client, writerPod(objects, first, volumeClass), signal);
        }),
    }),
    step('volume/read', `Read the test volume${placeOf(second)}`, {
      after: [idOf('volume/written')],
      check: (_past, signal) =>
        kube(async (client) => {
          const verdict = await checkPod(client, reader, claim, signal);
          if (verdict.kind !== 'done') return verdict;
          const written = (await find(client, writer, signal))?.metadata.uid ?? 'nothing';
          const read = (await client.readLog(reader.name, reader.namespace, signal)).trim();
          if (read !== written) throw volumeReadMismatch({ written, read, claim });
          return done;
        }),
      apply: (_found, signal) => kube((client) => recreatePod(client, readerPod(objects, second, volumeClass), signal)),
    }),
    step(volumeProvenStepId, 'Delete the test volume', {
      after: [idOf('volume/read')],
      check: (_past, signal) =>
        kube(async (client) => {
          const left = await Promise.all([reader, writer, claim].map((one) => find(client, one, signal)));
          const there = left.filter((one) => one !== undefined);
          if (there.length === 0) return done;
          if (there.every(({ metadata }) => metadata['deletionTimestamp'] !== undefined))
            return blocked('the PVC and pods are terminating');
          return todo('the PVC and its pods still exist', { memory: { pools: nodes.join(' ') } });
        }),
      apply: (_found, signal) =>
        kube(async (client) => {
          for (const { apiVersion, kind, name, namespace } of [reader, writer, claim])
            await client.delete(apiVersion, kind, name, namespace, signal);
        }),
    }),
  ];
}

/** Whether an earlier run tested a volume while all of these nodes had the pool. */
export function wasVolumeTested(journal: Pick<Journal, 'pastOf'>, pool: string, nodes: readonly string[]): boolean {
  const { confirmed, uncertain, memory } = journal.pastOf(forPool(volumeProvenStepId, pool, '/'));
  const tested = memory?.['pools']?.split(' ') ?? [];
  return confirmed && !uncertain && nodes.every((node) => tested.includes(node));
}

const placeOf = (node: string | undefined) => (node === undefined ? '' : ` on ${node}`);

const find = (client: KubeClient, { apiVersion, kind, name, namespace }: VolumeTestObject, signal: AbortSignal) =>
  client.get(apiVersion, kind, name, namespace, signal);

async function checkPod(
  client: KubeClient,
  which: VolumeTestObject,
  claim: VolumeTestObject,
  signal: AbortSignal,
): Promise<Verdict> {
  const pod = await find(client, which, signal);
  const phase = digText(pod, 'status', 'phase');
  if (phase === 'Succeeded') return done;
  if (pod === undefined || phase === 'Failed') return todo('not run yet');
  return blocked((await explainPendingPvc(client, claim, signal)) ?? `pod ${which.name} is ${phase ?? 'Pending'}`);
}

/** Deletes and recreates a pod. A failed one, left by a drain for example, would block its replacement. */
async function recreatePod(client: KubeClient, pod: KubeObject, signal: AbortSignal): Promise<void> {
  await client.delete(pod.apiVersion, pod.kind, pod.metadata.name, pod.metadata.namespace, signal);
  await client.apply(pod, signal);
}
