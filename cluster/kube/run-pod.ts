import { defineFault } from '../../core/fault.ts';
import type { Clock } from '../../core/ports.ts';
import { type Millis, minutes, renderDuration, seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import type { KubeClient } from './kube-client.ts';
import { dig, digList, digText, type KubeObject, nameOf } from './kube-object.ts';

const notRun = defineFault<{ pod: string; why: string }>('kube/pod-not-run', {
  kind: 'environment',
  title: ({ pod, why }) => `${pod} did not complete: ${why}`,
  state: () => 'Its work may be partly done; the next run checks again.',
  remedy: () => 'Check that its node is Ready and can reach the image registry. Then run the same command again.',
});

export interface PodResult {
  /** The container exited with code 0. */
  readonly isGood: boolean;
  readonly printed: string;
}

const pollInterval: Millis = seconds(1);
/** Includes the time to pull the image. */
const startTimeout: Millis = minutes(5);
/** How long to wait for an earlier pod before reporting it. It may run for hours. */
const previousPodTimeout: Millis = seconds(30);

/**
 * Runs a single-container pod to completion and deletes it. First waits for an existing pod of the same name, which is
 * finishing the work of an earlier run. The pod's `activeDeadlineSeconds` limits its run time. Faults:
 * `kube/pod-not-run`, and those of the Kubernetes API, which leave the pod running.
 */
export async function runPod(
  kube: Pick<KubeClient, 'apply' | 'get' | 'delete' | 'readLog'>,
  pod: KubeObject,
  clock: Pick<Clock, 'sleep' | 'monotonic'>,
  signal?: AbortSignal,
): Promise<PodResult> {
  const { name, namespace = 'default' } = pod.metadata;
  const getPod = () => kube.get('v1', 'Pod', name, namespace, signal);
  const remove = () => kube.delete('v1', 'Pod', name, namespace, signal);
  const startedAt = clock.monotonic();
  const waitFor = async (limit: Millis, what: string) => {
    if (clock.monotonic() - startedAt >= limit)
      throw notRun({ pod: nameOf(pod), why: `${what} for ${renderDuration(limit)}` });
    await clock.sleep(pollInterval, signal);
  };
  for (let old = await getPod(); old !== undefined; old = await getPod()) {
    const isTerminating = old.metadata['deletionTimestamp'] !== undefined;
    if (!isTerminating && (hasEnded(old) || failureReason(old) !== undefined)) await remove();
    else await waitFor(scaleTimeout(previousPodTimeout), 'an earlier pod has been running');
  }

  const { uid } = (await kube.apply(pod, signal)).metadata;
  for (;;) {
    const now = await getPod();
    if (now?.metadata.uid !== uid || now === undefined) throw notRun({ pod: nameOf(pod), why: 'it was deleted' });
    const why = failureReason(now);
    if (why !== undefined) {
      await remove();
      throw notRun({ pod: nameOf(pod), why });
    }
    if (hasEnded(now)) {
      const printed = await kube.readLog(name, namespace, signal);
      await remove();
      return { isGood: phaseOf(now) === 'Succeeded', printed };
    }
    const runsFor = Number(dig(pod, 'spec', 'activeDeadlineSeconds') ?? 600);
    const limit = phaseOf(now) === 'Running' ? seconds(runsFor + 60) : scaleTimeout(startTimeout);
    await waitFor(limit, `it has been ${phaseOf(now) ?? 'Pending'}`);
  }
}

const phaseOf = (pod: KubeObject) => digText(pod, 'status', 'phase');

const hasEnded = (pod: KubeObject) => ['Succeeded', 'Failed'].includes(phaseOf(pod) ?? '');

/** Explains why the container cannot start or was terminated externally; `undefined` if neither is the case. */
function failureReason(pod: KubeObject): string | undefined {
  const [state] = digList(pod, 'status', 'containerStatuses').map((one) => dig(one, 'state'));
  const why = (at: unknown) => [digText(at, 'reason'), digText(at, 'message')].filter(Boolean).join(': ');
  // The kubelet reports these reasons while it keeps retrying.
  if (/^Err|^Invalid|BackOff$|Error$/.test(digText(state, 'waiting', 'reason') ?? ''))
    return why(dig(state, 'waiting'));
  // For an eviction or a deadline, the kubelet sets the reason on the pod instead of the container.
  const isEndedFromOutside = digText(pod, 'status', 'reason') !== undefined || dig(state, 'terminated') === undefined;
  return phaseOf(pod) === 'Failed' && isEndedFromOutside ? why(pod['status']) || 'it was terminated' : undefined;
}
