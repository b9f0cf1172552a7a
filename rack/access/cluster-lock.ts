import type { KubeObject } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import { type Gate, pass, stop, wait } from '../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../core/plan/step.ts';
import type { Clock, Processes } from '../../core/ports.ts';
import { type Millis, minutes, seconds } from '../../core/values/millis.ts';
import type { UseKube } from './cluster-access.ts';

interface Lease extends KubeObject {
  readonly spec?: { readonly holderIdentity?: string; readonly renewTime?: string };
}

/** Of the Lease: the process that holds it, as `Processes` names it. */
const processKey = 'rackwright.dev/process';

const place = {
  apiVersion: 'coordination.k8s.io/v1',
  kind: 'Lease',
  metadata: { name: 'rackwright', namespace: 'kube-system' },
} as const;

const renewEvery: Millis = seconds(10);
/** Who has not renewed his claim for so long, while Kubernetes answered, works no more. */
const silentSpan: Millis = seconds(40);
const releaseWithin: Millis = seconds(3);

const clusterClaimed = defineFault<{ by: string }>('rack/cluster-claimed', {
  kind: 'operator',
  exitCode: 5,
  title: ({ by }) => `${by} is changing this cluster now`,
  state: () => 'Nothing was started: two at once could take down two machines that may not be missing together.',
  remedy: () => 'Wait until that run has ended, then run the same command again.',
});

/** The right to take machines of a cluster down, which one run has at a time, on whatever computer. */
export interface ClusterClaim {
  /** Before everything else that changes the cluster. */
  readonly step: Step;
  /** Right before a machine goes down: a computer that slept may have lost its claim. */
  readonly gate: Gate;
  /** Gives it back; never rejects. */
  release(): Promise<void>;
}

/**
 * The claim is a Lease in the cluster itself, since two operators with the keys of one cluster share nothing else. It is taken and renewed
 * only from the version that was read (`metadata.resourceVersion`), so of two at the same time one has it. Times of different computers are not
 * compared: who is silent is found out by watching, unless he is seen to have ended on this very computer.
 */
export function clusterClaim({
  kube,
  clock,
  own,
  processes,
  tell = () => undefined,
}: {
  readonly kube: UseKube;
  readonly clock: Clock;
  /** Who this is, for people; no other run may have the same. */
  readonly own: string;
  readonly processes?: Processes | undefined;
  /** Told whose claim is taken over. */
  readonly tell?: (reason: string) => void;
}): ClusterClaim {
  const ended = new AbortController();
  let renewing: Promise<void> | undefined;
  /** The claim of somebody else, and since when it is not renewed. */
  let other: { readonly renewed: string | undefined; readonly since: Millis } | undefined;

  const read = (signal?: AbortSignal): Promise<Lease | undefined> =>
    kube((client) =>
      client.get(place.apiVersion, place.kind, place.metadata.name, place.metadata.namespace, signal),
    ).catch((thrown: unknown) => {
      // Who could not renew it either is not silent.
      other = undefined;
      throw thrown;
    });
  const write = (before: Lease | undefined, { metadata, ...spec }: Partial<Lease>, signal?: AbortSignal) =>
    kube((client) => {
      const { resourceVersion } = before?.metadata ?? {};
      const version = resourceVersion === undefined ? {} : { resourceVersion };
      return client.apply({ ...place, ...spec, metadata: { ...metadata, ...place.metadata, ...version } }, signal);
    });
  const claim = async () => {
    const process = await processes?.own();
    return {
      metadata: { ...place.metadata, ...(process === undefined ? {} : { annotations: { [processKey]: process } }) },
      spec: {
        holderIdentity: own,
        leaseDurationSeconds: silentSpan / 1000,
        // Kubernetes takes microseconds and nothing else here.
        renewTime: clock.now().toISOString().replace('Z', '000Z'),
      },
    };
  };
  const hasEnded = async ({ metadata }: Lease) => {
    const process = metadata.annotations?.[processKey];
    return process !== undefined && (await processes?.hasEnded(process)) === true;
  };
  const renew = async () => {
    while (!ended.signal.aborted) {
      await clock.sleep(renewEvery, ended.signal);
      const lease = await read(ended.signal).catch(() => undefined);
      if (lease?.spec?.holderIdentity === own) await write(lease, await claim(), ended.signal).catch(() => undefined);
    }
  };

  return {
    step: defineStep<Lease | undefined>({
      id: 'claim-cluster',
      title: 'Nobody else changes this cluster',
      after: [],
      timeout: minutes(5),
      async check(_past, signal) {
        const lease = await read(signal);
        const { holderIdentity: by, renewTime: renewed } = lease?.spec ?? {};
        if (by === own) return done;
        if (lease === undefined || by === undefined) return todo('nobody does', { found: lease });
        if (await hasEnded(lease)) return todo(`${by} has ended`, { found: lease });
        if (other !== undefined && other.renewed !== renewed) throw clusterClaimed({ by });
        other ??= { renewed, since: clock.monotonic() };
        if (clock.monotonic() - other.since >= silentSpan) return todo(`${by} is silent`, { found: lease });
        return blocked(`${by} has changed it; looking whether that run still lives`);
      },
      async apply(found, signal) {
        await write(found, await claim(), signal);
        const { holderIdentity: by } = found?.spec ?? {};
        if (by !== undefined)
          tell(`${by} ended without giving back its claim to this cluster: this run has taken it over.`);
        renewing ??= renew();
      },
    }),
    gate: {
      id: 'cluster-claim',
      title: 'Nobody else changes this cluster',
      hint: 'Ask whoever is named. The claim of a run that was killed ends by itself.',
      isFinal: true,
      async check(_found, signal) {
        const by = (await read(signal))?.spec?.holderIdentity;
        if (by === own) return pass;
        // A dry run claims nothing.
        if (renewing === undefined) return by === undefined ? pass : wait(`${by} changes this cluster`);
        return stop(clusterClaimed({ by: by ?? 'Somebody else' }));
      },
    },
    async release() {
      ended.abort();
      await renewing;
      if (renewing === undefined) return;
      const signal = AbortSignal.timeout(releaseWithin);
      const lease = await read(signal).catch(() => undefined);
      if (lease?.spec?.holderIdentity === own) await write(lease, {}, signal).catch(() => undefined);
    },
  };
}
